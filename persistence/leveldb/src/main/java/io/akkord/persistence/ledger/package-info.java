/**
 * The smallest entity that writes a journal as supervisors do. For tests and the journal lab; the product's own path never
 * comes here.
 */
@NullMarked
package io.akkord.persistence.ledger;

import org.jspecify.annotations.NullMarked;

/**
 * Keeps the lease of a coordinator or an offline tool in a PostgreSQL journal. Each lease has a thread and a connection of its
 * own, so that a busy journal does not delay its renewal.
 */
@NullMarked
package io.akkord.persistence.lease;

import org.jspecify.annotations.NullMarked;

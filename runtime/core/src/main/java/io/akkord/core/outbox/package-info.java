/**
 * The requests that applications commit in their own transactions, and the rules of their delivery. Clients and
 * coordinators use these classes, which are immutable.
 */
@NullMarked
package io.akkord.core.outbox;

import org.jspecify.annotations.NullMarked;

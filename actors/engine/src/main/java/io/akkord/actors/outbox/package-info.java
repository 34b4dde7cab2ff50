/**
 * Delivers the starts and signals that applications have committed to the outbox, and answers clients' questions about
 * it. Only coordinators use these classes, which are safe for use by several threads.
 */
@NullMarked
package io.akkord.actors.outbox;

import org.jspecify.annotations.NullMarked;

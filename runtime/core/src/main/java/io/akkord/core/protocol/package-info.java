/**
 * The messages between clients, gateways, supervisors, workers and the catalogue. They are immutable and independent
 * of their transport, so actors, the simulator and inline sessions exchange the same records.
 */
@org.jspecify.annotations.NullMarked
package io.akkord.core.protocol;

/**
 * Both sides of the protocol by which workers register with coordinators and keep their leases. Unless a class says
 * otherwise, one thread at a time may use it.
 */
@org.jspecify.annotations.NullMarked
package io.akkord.core.lease;

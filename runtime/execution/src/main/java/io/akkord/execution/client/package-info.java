/**
 * The client side of a session, which is the same for a cluster, a local node and an inline cluster. Safe for use by
 * several threads.
 */
@org.jspecify.annotations.NullMarked
package io.akkord.execution.client;

/**
 * The workers of an inline cluster, with their network and their directory. Any thread may call the public classes,
 * and the lock of the event loop guards their state.
 */
@org.jspecify.annotations.NullMarked
package io.akkord.execution.inline.worker;

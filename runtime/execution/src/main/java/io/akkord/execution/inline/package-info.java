/**
 * A whole cluster inside one JVM, made of the production supervisor, catalogue, worker and client on one event loop.
 * Its state is guarded by the lock of that loop, so sessions are safe for use by several threads.
 */
@org.jspecify.annotations.NullMarked
package io.akkord.execution.inline;

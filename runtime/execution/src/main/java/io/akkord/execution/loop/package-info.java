/**
 * The event loop on which a cluster runs inside one JVM, in real or virtual time. Whichever thread waits for the loop
 * also drives it. Events run under the lock of the loop, and user code runs outside of that lock, in fibers.
 */
@org.jspecify.annotations.NullMarked
package io.akkord.execution.loop;

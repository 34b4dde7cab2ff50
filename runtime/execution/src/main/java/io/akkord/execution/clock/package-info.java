/**
 * The monotonic clocks of a real process. Safe for use by several threads.
 */
@org.jspecify.annotations.NullMarked
package io.akkord.execution.clock;

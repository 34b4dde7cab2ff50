/**
 * The clocks and timers that the core is given, because it reads no clock itself.
 */
@org.jspecify.annotations.NullMarked
package io.akkord.core.time;

/**
 * The calls through which the tasks of a stream reach its sources and sinks. Any thread may make them.
 */
@org.jspecify.annotations.NullMarked
package io.akkord.stream.internal.points;

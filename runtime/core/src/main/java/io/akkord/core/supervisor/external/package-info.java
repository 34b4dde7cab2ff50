/**
 * What a graph exchanges with the outside: signals, results of other graphs and the runs of a schedule. For the
 * thread of the supervisor.
 */
@org.jspecify.annotations.NullMarked
package io.akkord.core.supervisor.external;

/** Runs the graphs of SQL statements on threads, for tools that must start quickly. Programs do not use it. */
package io.akkord.execution.direct;

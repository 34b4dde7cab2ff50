/**
 * Decides which graphs and tasks have spans, and passes them to the tracing module if that is on the class path. For clients,
 * supervisors, workers and that module. Safe for use by several threads.
 */
@NullMarked
package io.akkord.execution.trace;

import org.jspecify.annotations.NullMarked;

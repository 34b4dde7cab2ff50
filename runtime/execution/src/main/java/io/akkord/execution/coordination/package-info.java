/**
 * Locks, variables, queues, events and permits as one process has them, whether their arbiter is on a coordinator or in memory. For
 * sessions and workers; safe for use by several threads.
 */
package io.akkord.execution.coordination;

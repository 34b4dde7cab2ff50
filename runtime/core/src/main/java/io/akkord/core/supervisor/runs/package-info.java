/**
 * Decides when a further run begins under the name of a graph, and what it takes over. The supervisor uses these classes on its own
 * thread.
 */
package io.akkord.core.supervisor.runs;

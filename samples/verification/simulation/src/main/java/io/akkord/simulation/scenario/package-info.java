/**
 * What is simulated: the cluster's machines, the graph, and which faults strike it, all drawn from a seed. Decides nothing
 * while a run goes on.
 */
@NullMarked
package io.akkord.simulation.scenario;

import org.jspecify.annotations.NullMarked;

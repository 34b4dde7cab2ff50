/**
 * Graphs that compete for one simulated cluster, and the rules for sharing its slots. Tests build a {@link
 * SharingScenario}, and the command line draws one from a seed. A run belongs to one thread.
 */
@NullMarked
package io.akkord.simulation.sharing;

import org.jspecify.annotations.NullMarked;

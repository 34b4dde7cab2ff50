/**
 * What must hold in every run: the invariants, the journal's rules, and the right value of each task. Uses nothing else of
 * the simulator.
 */
@NullMarked
package io.akkord.simulation.check;

import org.jspecify.annotations.NullMarked;

/**
 * Virtual time: events in their order, processes that can die, seeded chance, and what a run measures. May use the checks;
 * for one thread at a time.
 */
@NullMarked
package io.akkord.simulation.engine;

import org.jspecify.annotations.NullMarked;

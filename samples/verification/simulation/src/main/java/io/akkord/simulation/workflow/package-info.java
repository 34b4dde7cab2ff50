/** Simulated workflows: bodies that wait and are replayed, what they wait for, and the invariants of both. For one thread. */
@NullMarked
package io.akkord.simulation.workflow;

import org.jspecify.annotations.NullMarked;

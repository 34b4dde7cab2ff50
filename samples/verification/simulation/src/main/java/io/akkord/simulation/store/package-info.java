/**
 * The simulated stores of results: the memory of each worker, and the checkpoint store that all of them share.
 */
@org.jspecify.annotations.NullMarked
package io.akkord.simulation.store;

/**
 * The simulated processes around the production core: client, coordinators, supervisor, workers with their slots and links,
 * the journal, the network, and the faults that strike them. Everything in a run belongs to one {@link SimCluster}, which has a
 * {@link World} for each graph.
 */
@NullMarked
package io.akkord.simulation.cluster;

import org.jspecify.annotations.NullMarked;

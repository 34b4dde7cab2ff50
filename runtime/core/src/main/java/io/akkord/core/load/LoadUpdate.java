package io.akkord.core.load;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What has changed for one graph in a decision.
 *
 * @param loads the graph's new load on each worker where it has changed
 * @param returned the offers that the graph has used or cannot use
 * @param wanted the number of its tasks that should move, by their requirements
 * @param unwanted the offers that the graph would decline
 */
public record LoadUpdate(
        Map<WorkerLoad, Load> loads, List<Offer> returned, Map<Requirement, Integer> wanted, Set<Offer> unwanted) {}

package io.akkord.core.allocation;

import io.akkord.core.load.GraphOrdering;
import java.util.Optional;

/**
 * The settings of a group of graphs that has one share of the cluster.
 *
 * @param weight the share relative to other pools
 * @param reservedSlots the slots that other pools leave free for this one
 * @param ordering empty for the default of the cluster
 */
public record Pool(int weight, int reservedSlots, Optional<GraphOrdering> ordering) {
    public static final Pool DEFAULT = new Pool(1, 0, Optional.empty());
}

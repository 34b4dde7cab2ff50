package io.akkord.actors.protocol;

import java.util.List;

/** What the part of a coordinator understands that removes workers and clients from the cluster. */
public sealed interface RemovalCommand {

    /**
     * From that of another coordinator, once a second while there are some: workers and clients of which it has heard nothing for
     * too long.
     *
     * @param coordinator address of who misses them
     * @param nodes each as its address and the number of its actor system
     */
    record Missed(String coordinator, List<String> nodes) implements RemovalCommand {}

    /** Messages that stay on the node. */
    non-sealed interface Local extends RemovalCommand {}
}

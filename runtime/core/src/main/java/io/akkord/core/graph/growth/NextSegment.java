package io.akkord.core.graph.growth;

import io.akkord.core.graph.GraphSegment;

/**
 * How a graph goes on. What is late has no edges yet, but its inputs must stay: they are told here, once for each time that they
 * are read.
 *
 * @param segment to be appended
 * @param held tasks that late ones read, from now on
 * @param letGo tasks that late ones have read until now: their readers are in the segment
 * @param answers tasks whose results bodies wait for
 */
public record NextSegment(GraphSegment segment, int[] held, int[] letGo, int[] answers) {

    private static final int[] NONE = {};

    static NextSegment of(GraphSegment segment) {
        return new NextSegment(segment, NONE, NONE, NONE);
    }
}

package io.akkord.execution.transfer;

/**
 * Parts of several results that one worker holds.
 *
 * @param parts for each task, from 1 to {@link io.akkord.core.graph.PartColumn#MOST_FETCHED} ascending indexes
 *
 */
public record PartsRequest(String graph, int[] tasks, int[][] parts) {

    Wire.Request at(int position) {
        return new Wire.Request(graph, tasks[position], parts[position]);
    }
}

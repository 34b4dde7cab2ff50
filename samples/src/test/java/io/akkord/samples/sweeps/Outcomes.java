package io.akkord.samples.sweeps;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.GraphHandle;
import io.akkord.api.GraphStatus;
import io.akkord.api.Results;

/** Checks how the graphs of a sweep have ended. A sweep may have cancelled any of them. */
final class Outcomes {
    private Outcomes() {}

    static GraphStatus.State stateOf(GraphHandle<?> graph) {
        return Results.await(graph.status()).state();
    }

    static boolean isCancelled(GraphHandle<?> graph) {
        return stateOf(graph) == GraphStatus.State.CANCELLED;
    }

    static void assertResultUnlessCancelled(GraphHandle<?> graph, Object expected) {
        if (!isCancelled(graph)) {
            Object result = graph.await();
            assertThat(result).isEqualTo(expected);
        }
    }
}

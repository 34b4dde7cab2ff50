package io.akkord.core.supervisor;

import io.akkord.core.collection.IntList;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.core.supervisor.state.TaskTable;
import java.util.HashSet;
import java.util.OptionalInt;
import java.util.Set;

/** Finds which failure or cancellation is why a task cannot be had: its own, else the nearest among those that it depends on. */
public final class FailureOrigin {
    private FailureOrigin() {}

    /**
     * Breadth first through what is halted or late, by inputs in their order: time is that of the edges looked at.
     *
     * @return a vertex; empty if nothing holds it up
     */
    public static OptionalInt of(GraphView state, int vertex) {
        IntList queue = new IntList();
        Set<Integer> seen = new HashSet<>();
        queue.add(vertex);
        for (int next = 0; next < queue.size() && state.hasHalted(); next++) {
            int at = queue.get(next);
            if (is(state, at)) {
                return OptionalInt.of(at);
            }
            if (at < 0 || state.halt(at) != 0) {
                state.inputs(at)
                        .filter(input -> (input < 0 || state.halt(input) != 0) && seen.add(input))
                        .forEach(queue::add);
            }
        }
        return OptionalInt.empty();
    }

    /** Whether it has failed, or was cancelled, itself. */
    public static boolean is(GraphView state, int vertex) {
        return (state.halt(vertex) & TaskTable.FAILED) != 0;
    }
}

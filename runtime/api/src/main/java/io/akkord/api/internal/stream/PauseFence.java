package io.akkord.api.internal.stream;

import io.akkord.api.Graph;
import io.akkord.api.GraphStatus;
import io.akkord.api.Task;

/** The graph with which a pause takes the next number of a stream. It stays open if the pausing program dies. */
public final class PauseFence {
    private PauseFence() {}

    public static Graph graph() {
        return Graph.of(Task.awaiting("nothing", Boolean.class));
    }

    /** No other graph of a stream has only one task. */
    public static boolean isOpen(GraphStatus round) {
        return !round.state().isFinal() && round.tasks() == 1;
    }
}

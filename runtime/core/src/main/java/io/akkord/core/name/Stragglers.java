package io.akkord.core.name;

import io.akkord.core.supervisor.state.GraphView;
import java.util.stream.IntStream;

/** Attempts of a graph that has ended which nobody waits for, and which may still store a result. */
public final class Stragglers {

    private Stragglers() {}

    /** Whether an attempt was given up or overtaken before it had reported its end. */
    public static boolean mayExist(GraphView state) {
        return mayHoldGraph(state)
                || state.hasHalted()
                || (state.isSubmitted() && state.options().speculation() > 0);
    }

    /** Whether a worker may not have heard that the graph has ended, and so still knows its epoch. */
    public static boolean mayHoldGraph(GraphView state) {
        return state.counts().attemptsLost() > 0
                || IntStream.range(0, state.workers().count())
                        .anyMatch(worker -> state.workers().inFlight(worker) > 0);
    }
}

package io.akkord.core.supervisor;

import io.akkord.core.supervisor.state.GraphView;
import io.akkord.core.supervisor.state.TaskTable;
import java.util.stream.IntStream;

/** Attempts of a graph that has ended which nobody waits for, and which may still store a result. */
public final class Stragglers {

    private Stragglers() {}

    /** Whether an attempt was given up or overtaken before it had reported its end. */
    public static boolean mayExist(GraphView state) {
        return mayHoldGraph(state)
                || (state.hasHalted() && hasUnrecordedAttempt(state.tasks()))
                || (state.isSubmitted() && state.options().speculation() > 0);
    }

    /** A task that was never dispatched has no attempt, such as the timer that lost a race. */
    private static boolean hasUnrecordedAttempt(TaskTable tasks) {
        return IntStream.range(0, tasks.count())
                .anyMatch(task -> tasks.attempt(task) > (tasks.isRecorded(task) ? 1 : 0));
    }

    /** Whether a worker may not have heard that the graph has ended, and so still knows its epoch. */
    public static boolean mayHoldGraph(GraphView state) {
        return state.counts().attemptsLost() > 0
                || IntStream.range(0, state.workers().count())
                        .anyMatch(worker -> state.workers().inFlight(worker) > 0);
    }
}

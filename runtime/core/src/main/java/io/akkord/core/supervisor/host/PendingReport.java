package io.akkord.core.supervisor.host;

import io.akkord.api.internal.Awaited;
import io.akkord.core.admin.PendingTasks;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.core.supervisor.state.RetryReport;
import io.akkord.core.supervisor.state.TaskTable;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the {@link PendingTasks} of a graph in its state alone, so that a passivated graph need not be woken. */
final class PendingReport {
    private PendingReport() {}

    /** Takes time in proportion to the tasks of the graph. */
    static PendingTasks of(GraphView state) {
        if (state.isEnded()) {
            return PendingTasks.NONE;
        }
        List<Integer> retrying = RetryReport.tasks(state)
                .boxed()
                .sorted(RetryReport.byAge(state))
                .toList();
        List<Integer> waiting = IntStream.range(0, state.tasks().count())
                .filter(task -> waits(state, task))
                .boxed()
                .toList();
        Set<String> signals = new HashSet<>();
        Stream<Integer> firstOfSignals = waiting.stream()
                .filter(task -> state.waits().awaited(task) instanceof Awaited.Signal signal
                        && signals.add(signal.type() + " " + signal.name()));
        return new PendingTasks(
                retrying.stream()
                        .limit(PendingTasks.LIMIT)
                        .map(task -> RetryReport.of(state, task))
                        .toList(),
                retrying.size(),
                Stream.concat(firstOfSignals, waiting.stream())
                        .distinct()
                        .limit(PendingTasks.LIMIT)
                        .map(task -> waiting(state, task))
                        .toList(),
                waiting.size());
    }

    private static boolean waits(GraphView state, int task) {
        TaskTable tasks = state.tasks();
        return !tasks.isFinal(task)
                && tasks.openInputs(task) == 0
                && !tasks.has(task, TaskTable.DISPATCHED)
                && state.waits().awaits(task)
                && !state.waits().hasTaken(task);
    }

    private static PendingTasks.Waiting waiting(GraphView state, int task) {
        String key = RetryReport.key(state, task);
        String description = state.waits().describe(task);
        return state.waits().awaited(task) instanceof Awaited.Signal signal
                ? new PendingTasks.Waiting(task, key, description, signal.name(), signal.type())
                : new PendingTasks.Waiting(task, key, description, "", "");
    }
}

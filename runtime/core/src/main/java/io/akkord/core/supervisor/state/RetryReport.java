package io.akkord.core.supervisor.state;

import io.akkord.api.internal.UnicodeText;
import io.akkord.core.admin.PendingTasks;
import io.akkord.core.replay.RetryTable;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;

/** Describes the tasks that are being retried, as far as the journal has their tries. */
public final class RetryReport {
    private static final int KEY_CHARS = 200;

    private RetryReport() {}

    /** The numbers of these tasks. */
    public static IntStream tasks(GraphView state) {
        return state.retries().byTask().keySet().stream()
                .mapToInt(task -> task)
                .filter(task -> isRetrying(state, task));
    }

    public static boolean isRetrying(GraphView state, int task) {
        return !state.isEnded()
                && state.retries().failures(task) > 0
                && state.tasks().has(task, TaskTable.QUEUED | TaskTable.DISPATCHED);
    }

    /** Orders these tasks so that the one that has been failing longest is first. */
    public static Comparator<Integer> byAge(GraphView state) {
        return Comparator.comparingLong(task -> retry(state, task).sinceMillis());
    }

    public static PendingTasks.Retrying of(GraphView state, int task) {
        RetryTable.Retry retry = retry(state, task);
        return new PendingTasks.Retrying(
                task,
                key(state, task),
                retry.failures(),
                state.graph().options(task).retry().maxTries(),
                retry.cause(),
                retry.sinceMillis(),
                retry.dueMillis());
    }

    private static RetryTable.Retry retry(GraphView state, int task) {
        return Objects.requireNonNull(state.retries().byTask().get(task));
    }

    /** The name of a task, short enough that a message can hold many. */
    public static String key(GraphView state, int task) {
        return UnicodeText.abbreviate(state.graph().key(task), KEY_CHARS, "…");
    }

    /** Returns the task that has been failing longest. */
    static Optional<PendingTasks.Retrying> longest(GraphView state) {
        return state.retries().byTask().isEmpty()
                ? Optional.empty()
                : tasks(state).boxed().min(byAge(state)).map(task -> of(state, task));
    }

    /** The beginning of the graph's status message; empty if no task is being retried. */
    public static Optional<String> message(GraphView state) {
        return longest(state).map(first -> {
            long count = tasks(state).count();
            return "retrying since " + StatusReport.toSecond(first.sinceMillis()) + ": task " + first.key() + " "
                    + first.describe() + (count > 1 ? "; " + count + " tasks are being retried in all" : "");
        });
    }
}

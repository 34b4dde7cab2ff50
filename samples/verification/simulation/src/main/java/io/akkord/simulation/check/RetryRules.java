package io.akkord.simulation.check;

import static io.akkord.simulation.check.Checks.require;

import io.akkord.core.supervisor.event.GraphEvent;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/** What holds in a journal for recorded retries. */
final class RetryRules {
    private final Tasks tasks;
    private final Map<Integer, Integer> failures = new HashMap<>();
    private final Map<Integer, Long> pausesUntil = new HashMap<>();

    RetryRules(Tasks tasks) {
        this.tasks = tasks;
    }

    void accept(GraphEvent event, long wallMillis) {
        if (event instanceof GraphEvent.RetryScheduled retry) {
            int count = failures.merge(retry.task(), retry.tries(), Integer::sum);
            require(
                    Invariant.TRIES_ARE_KEPT,
                    count < tasks.options(retry.task()).retry().maxTries(),
                    () -> "task " + retry.task() + " is retried after " + count + " failures");
            pausesUntil.put(retry.task(), retry.dueMillis());
        } else if (event instanceof GraphEvent.RetriesExpedited) {
            pausesUntil.clear();
        } else if (event instanceof GraphEvent.TasksCompleted completed) {
            // A task whose result is made again has all its tries.
            Arrays.stream(completed.completions().tasks()).forEach(failures::remove);
        } else if (event instanceof GraphEvent.ResultsRecomputed again) {
            Arrays.stream(again.completions().tasks()).forEach(failures::remove);
        } else if (event instanceof GraphEvent.TaskFailed failed) {
            failures.remove(failed.task());
        } else if (event instanceof GraphEvent.TasksDispatched dispatched && !pausesUntil.isEmpty()) {
            for (int task : dispatched.tasks()) {
                require(
                        Invariant.TIME_IS_KEPT,
                        wallMillis >= pausesUntil.getOrDefault(task, 0L),
                        () -> "task " + task + " is retried before its pause is over");
            }
        }
    }
}

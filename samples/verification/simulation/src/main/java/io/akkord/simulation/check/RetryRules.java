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
        switch (event) {
            case GraphEvent.RetryScheduled retry -> {
                int count = failures.merge(retry.task(), retry.tries(), Integer::sum);
                require(
                        Invariant.TRIES_ARE_KEPT,
                        count < tasks.options(retry.task()).retry().maxTries(),
                        () -> "task " + retry.task() + " is retried after " + count + " failures");
                pausesUntil.put(retry.task(), retry.dueMillis());
            }
            case GraphEvent.RetriesExpedited _ -> pausesUntil.clear();
            case GraphEvent.TasksCompleted(var _, var completions) -> {
                // A task whose result is made again has all its tries.
                Arrays.stream(completions.tasks()).forEach(failures::remove);
            }
            case GraphEvent.ResultsRecomputed(var _, var completions) ->
                Arrays.stream(completions.tasks()).forEach(failures::remove);
            case GraphEvent.TaskFailed failed -> failures.remove(failed.task());
            case GraphEvent.TasksDispatched dispatched
            when !pausesUntil.isEmpty() -> {
                for (int task : dispatched.tasks()) {
                    require(
                            Invariant.TIME_IS_KEPT,
                            wallMillis >= pausesUntil.getOrDefault(task, 0L),
                            () -> "task " + task + " is retried before its pause is over");
                }
            }
            case GraphEvent.TasksDispatched _,
                    GraphEvent.TasksRetracted _,
                    GraphEvent.EffectsRecalled _,
                    GraphEvent.TaskCancelled _,
                    GraphEvent.TasksRevived _,
                    GraphEvent.ResultsMissing _,
                    GraphEvent.ResultsAdopted _,
                    GraphEvent.OfEpoch _,
                    GraphEvent.OfSubmission _,
                    GraphEvent.OfWorker _,
                    GraphEvent.OfCall _,
                    GraphEvent.OfChoice _,
                    GraphEvent.OfWait _,
                    GraphEvent.OfCode _,
                    GraphEvent.OfControl _,
                    GraphEvent.OfEnd _,
                    GraphEvent.OfSchedule _,
                    GraphEvent.OfHistory _ -> {}
        }
    }
}

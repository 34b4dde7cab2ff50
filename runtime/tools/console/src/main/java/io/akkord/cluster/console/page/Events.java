package io.akkord.cluster.console.page;

import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.console.run.Run;
import io.akkord.core.graph.CompiledGraph;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.persistence.replay.EventRenderer;
import io.akkord.persistence.replay.StoredEvent;
import io.akkord.persistence.schema.GraphEventSchema;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The page Journal. */
final class Events {
    static final int A_PAGE = 50;

    private static final int NAMED_TASKS = 5;
    private static final EventRenderer<GraphEvent> RENDERER = new EventRenderer<>(GraphEventSchema.INSTANCE);

    private Events() {}

    /**
     * Page 0 has the numbers from 1 on. {@code events} are as in {@code akkord journal show --json}. {@code details} has their
     * fields again as text, because browsers round long numbers, and the keys of their tasks.
     */
    static Json page(Run run, Query query) {
        long first = query.number("page", 0, 0, run.history().lastEvent()) * A_PAGE + 1;
        List<StoredEvent<GraphEvent>> events = run.events(first, first + A_PAGE - 1);
        return Json.object()
                .putRaw(
                        "events",
                        events.stream()
                                .map(stored -> RENDERER.json(stored, false))
                                .collect(Collectors.joining(",", "[", "]")))
                .put(
                        "details",
                        events.stream()
                                .map(stored -> details(run.history().graph(), stored))
                                .toList());
    }

    private static Json details(CompiledGraph graph, StoredEvent<GraphEvent> stored) {
        int[] tasks = tasks(stored.event());
        return Json.object()
                .put("fields", RENDERER.fields(stored))
                .put("taskCount", tasks.length)
                .put(
                        "tasks",
                        IntStream.of(tasks)
                                .filter(task -> task >= 0 && task < graph.taskCount())
                                .limit(NAMED_TASKS)
                                .mapToObj(task ->
                                        Json.object().put("task", task).put("key", HistoryViews.shortKey(graph, task)))
                                .toList());
    }

    private static int[] tasks(GraphEvent event) {
        return switch (event) {
            case GraphEvent.TasksCompleted(var _, var completions) -> completions.tasks();
            case GraphEvent.ResultsRecomputed(var _, var completions) -> completions.tasks();
            case GraphEvent.TasksDispatched dispatched -> dispatched.tasks();
            case GraphEvent.TasksRetracted(var _, var tasks) -> tasks;
            case GraphEvent.TasksRevived(var tasks) -> tasks;
            case GraphEvent.TasksSkipped(var tasks) -> tasks;
            case GraphEvent.TimersSet(var tasks, var _) -> tasks;
            case GraphEvent.WorkerLost(var _, var tasks, var _) -> tasks;
            case GraphEvent.TaskFailed failed -> new int[] {failed.task()};
            case GraphEvent.RetryScheduled retry -> new int[] {retry.task()};
            case GraphEvent.TaskCancelled(var task, var _) -> new int[] {task};
            case GraphEvent.SignalTaken(var task) -> new int[] {task};
            case GraphEvent.EffectsRecalled _,
                    GraphEvent.RetriesExpedited _,
                    GraphEvent.ResultsMissing _,
                    GraphEvent.ResultsAdopted _,
                    GraphEvent.WorkerSeen _,
                    GraphEvent.WorkerAdopted _,
                    GraphEvent.ExecutingDied _,
                    GraphEvent.WorkerLeaving _,
                    GraphEvent.ChoiceMade _,
                    GraphEvent.CleanUpsRequested _,
                    GraphEvent.SignalReceived _,
                    GraphEvent.TypedSignalReceived _,
                    GraphEvent.SignalReturned _,
                    GraphEvent.ResultTaken _,
                    GraphEvent.OfEpoch _,
                    GraphEvent.OfSubmission _,
                    GraphEvent.OfCall _,
                    GraphEvent.OfCode _,
                    GraphEvent.OfControl _,
                    GraphEvent.OfEnd _,
                    GraphEvent.OfSchedule _,
                    GraphEvent.OfHistory _ ->
                event instanceof GraphEvent.TasksCalled called
                        ? new int[] {called.call().task()}
                        : new int[0];
        };
    }
}

package io.akkord.core.explain;

import io.akkord.api.GraphId;
import io.akkord.api.internal.Redaction;
import io.akkord.core.message.Failure;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphState;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.core.supervisor.state.TaskFailures;
import io.akkord.core.supervisor.state.TaskTable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Makes the {@link FailureReport} of a graph from its events. Memory: the state of the graph, and a message for each failed task. */
public final class FailureAnalysis implements EventSink {

    private static final int KEYS = 5;
    private static final Pattern OF_JDK = Pattern.compile("(java|javax|jdk|sun|com\\.sun)\\..*");
    private static final Pattern NUMBER = Pattern.compile("\\d+");
    private static final Failure DELETED =
            Failure.of("unknown", "the event with its failure was deleted (akkord.journal.keep-events)");

    /** What is kept of a task's failure. */
    private record Root(String type, String message, String place, String node) {

        static Root of(Failure failure, String node) {
            Failure root = failure;
            while (!root.causes().isEmpty()) {
                root = root.causes().getFirst();
            }
            return new Root(root.type(), root.message(), placeOf(root), node);
        }

        /** Without a place it is the message that tells causes apart, but for its numbers. */
        List<String> kind(String operation) {
            return List.of(
                    operation, type, place.isEmpty() ? NUMBER.matcher(message).replaceAll("#") : place);
        }
    }

    private final GraphState past = new GraphState();
    private final GraphView state = past.view();
    private final Map<Integer, Root> roots = new HashMap<>();
    private final List<String> lostWorkers = new ArrayList<>();

    @Override
    public void accept(long number, long wallMillis, GraphEvent event) {
        past.apply(event);
        switch (event) {
            case GraphEvent.TaskFailed failed -> {
                String node = failed.worker() < 0 ? "" : state.workers().node(failed.worker());
                roots.put(failed.task(), Root.of(failed.failure(), node));
            }
            case GraphEvent.WorkerLost(var worker, var tasks, var _)
            when tasks.length > 0 -> lostWorkers.add(state.workers().node(worker));
            case GraphEvent.RetryScheduled _,
                    GraphEvent.TasksDispatched _,
                    GraphEvent.TasksCompleted _,
                    GraphEvent.TasksRetracted _,
                    GraphEvent.WorkerSeen _,
                    GraphEvent.WorkerAdopted _,
                    GraphEvent.WorkerLost _,
                    GraphEvent.ExecutingDied _,
                    GraphEvent.WorkerLeaving _,
                    GraphEvent.OfEpoch _,
                    GraphEvent.OfSubmission _,
                    GraphEvent.OfIntervention _,
                    GraphEvent.OfResult _,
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

    private static String placeOf(Failure failure) {
        return failure.frames().stream()
                .filter(frame -> !OF_JDK.matcher(frame).matches())
                .map(Failure::displayFrame)
                .findFirst()
                .orElse("");
    }

    /** What the events so far tell; tasks that were retried since they failed are not in it. */
    public FailureReport report(GraphId id) {
        Map<List<String>, List<Integer>> byKind = new LinkedHashMap<>();
        halted(TaskTable.FAILED)
                .forEach(task -> byKind.computeIfAbsent(root(task).kind(operation(task)), kind -> new ArrayList<>())
                        .add(task));
        return new FailureReport(
                past.status(id, 0),
                byKind.values().stream()
                        .map(this::cause)
                        .sorted(Comparator.comparingInt(FailureReport.Cause::tasks)
                                .reversed())
                        .toList(),
                (int) halted(TaskTable.CANCELLED).count(),
                (int) halted(TaskTable.BARRED).count(),
                List.copyOf(lostWorkers));
    }

    private IntStream halted(int how) {
        return IntStream.range(0, past.taskCount()).filter(task -> state.halt(task) == how);
    }

    private String operation(int task) {
        return OperationNames.of(state.graph(), state.graph().operationRow(task));
    }

    /** Of failures whose events were deleted the state has the first ones. */
    private Root root(int task) {
        return roots.computeIfAbsent(task, earlier -> {
            TaskFailures.Entry kept = state.failures().get(earlier);
            return kept == null ? Root.of(DELETED, "") : Root.of(kept.failure(), kept.node());
        });
    }

    private FailureReport.Cause cause(List<Integer> tasks) {
        Root first = root(tasks.getFirst());
        Map<String, Integer> nodes = new TreeMap<>();
        tasks.forEach(task -> nodes.merge(root(task).node(), 1, Integer::sum));
        nodes.remove("");
        return new FailureReport.Cause(
                tasks.size(),
                operation(tasks.getFirst()),
                first.type(),
                Redaction.text(first.message()),
                first.place(),
                tasks.stream().limit(KEYS).map(state.graph()::key).toList(),
                nodes);
    }
}

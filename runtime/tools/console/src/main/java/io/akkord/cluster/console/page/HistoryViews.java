package io.akkord.cluster.console.page;

import io.akkord.api.internal.UnicodeText;
import io.akkord.cluster.cli.graph.StatusView;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.console.run.Run;
import io.akkord.core.graph.CompiledGraph;
import io.akkord.core.history.RunHistory;
import io.akkord.core.history.Shape;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Computes views of a graph's history that are quick enough for a slider. None grows with the graph. */
final class HistoryViews {

    static final int MOST_TASKS = 600;

    private static final int MOST_EDGES = 4_000;
    private static final int LONGEST_KEY = 120;

    private HistoryViews() {}

    static Json moment(Run run, Query query) {
        RunHistory.Moment moment = run.history().after(Question.at(run, query));
        Shape shape = run.history().shape();
        int[][] counts = shape.count(moment.phases());
        List<Shape.Group> groups = shape.groups();
        return StatusView.counts(moment.status())
                .put("condition", moment.word())
                .put("at", moment.event())
                .put("storedMillis", moment.wallMillis())
                .put("message", moment.status().message())
                .put(
                        "groups",
                        IntStream.range(0, groups.size())
                                .mapToObj(i -> group(groups.get(i), counts[i]))
                                .toList())
                .put(
                        "flows",
                        shape.flows().stream()
                                .map(flow -> edge(flow.from(), flow.to()))
                                .toList());
    }

    private static Json group(Shape.Group group, int[] counts) {
        return Json.object()
                .put("name", group.name())
                .put("firstTask", group.firstTask())
                .put("depth", group.depth())
                .put("plan", group.plan())
                .put("counts", Arrays.stream(counts).boxed().toList());
    }

    private static Json edge(int from, int to) {
        return Json.object().put("from", from).put("to", to);
    }

    private static int[] shown(Run run, Query query) {
        int last = run.history().graph().taskCount() - 1;
        return run.history().shape().around((int) query.number("around", 0, 0, last), MOST_TASKS);
    }

    /** Edges name places in the list of tasks. */
    static Json tasks(Run run, Query query) {
        CompiledGraph graph = run.history().graph();
        int[] tasks = shown(run, query);
        List<Json> edges = IntStream.range(0, tasks.length)
                .boxed()
                .flatMap(to -> IntStream.range(graph.inputStart(tasks[to]), graph.inputEnd(tasks[to]))
                        .map(at -> Arrays.binarySearch(tasks, graph.input(at)))
                        .filter(from -> from >= 0)
                        .distinct()
                        .mapToObj(from -> edge(from, to)))
                .limit(MOST_EDGES)
                .toList();
        return Json.object()
                .put("total", graph.taskCount())
                .put(
                        "tasks",
                        Arrays.stream(tasks)
                                .mapToObj(task -> node(run.history(), task))
                                .toList())
                .put("edges", edges)
                .put("hasAllEdges", edges.size() < MOST_EDGES);
    }

    private static Json node(RunHistory history, int task) {

        return Json.object()
                .put("task", task)
                .put("key", shortKey(history.graph(), task))
                .put("depth", history.shape().depthOf(task));
    }

    /** A digit for each of {@link #tasks} that there was by then. */
    static Json phases(Run run, Query query) {
        byte[] phases = run.history().after(Question.at(run, query)).phases();
        return Json.object()
                .put(
                        "phases",
                        Arrays.stream(shown(run, query))
                                .filter(task -> task < phases.length)
                                .mapToObj(task -> Byte.toString(phases[task]))
                                .collect(Collectors.joining()));
    }

    static String shortKey(CompiledGraph graph, int task) {
        return UnicodeText.abbreviate(graph.key(task), LONGEST_KEY, "…");
    }
}

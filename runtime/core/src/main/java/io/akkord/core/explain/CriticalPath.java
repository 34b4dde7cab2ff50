package io.akkord.core.explain;

import io.akkord.core.graph.CompiledGraph;
import io.akkord.core.supervisor.state.GraphView;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/** The longest path of a graph by the times that its tasks ran, in one pass: inputs have lower numbers than their readers. */
final class CriticalPath {

    private static final int SHOWN = 10;

    private CriticalPath() {}

    static GraphProfile.Path of(GraphView state, Timeline timeline) {
        CompiledGraph graph = state.graph();
        long[] lengths = new long[graph.taskCount()];
        int[] before = new int[graph.taskCount()];
        int last = -1;
        for (int task = 0; task < lengths.length; task++) {
            before[task] = longestInput(graph, task, lengths);
            lengths[task] = timeline.run(task) + (before[task] < 0 ? 0 : lengths[before[task]]);
            if (timeline.ran(task) && (last < 0 || lengths[task] >= lengths[last])) {
                last = task;
            }
        }
        List<Integer> path = IntStream.iterate(last, task -> task >= 0, task -> before[task])
                .filter(timeline::ran)
                .boxed()
                .toList();
        return new GraphProfile.Path(path.size(), last < 0 ? 0 : lengths[last], longest(path, state, timeline));
    }

    private static int longestInput(CompiledGraph graph, int task, long[] lengths) {
        int longest = -1;
        for (int at = graph.inputStart(task); at < graph.inputEnd(task); at++) {
            int input = graph.input(at);
            longest = longest < 0 || lengths[input] > lengths[longest] ? input : longest;
        }
        return longest;
    }

    private static List<GraphProfile.Step> longest(List<Integer> path, GraphView state, Timeline timeline) {
        CompiledGraph graph = state.graph();
        return path.stream()
                .sorted(Comparator.comparingLong(timeline::run).reversed())
                .limit(SHOWN)
                .sorted()
                .map(task -> new GraphProfile.Step(
                        graph.key(task),
                        OperationNames.of(graph, graph.operationRow(task)),
                        state.workers().id(timeline.worker(task)),
                        timeline.run(task)))
                .toList();
    }
}

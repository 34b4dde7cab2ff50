package io.akkord.core.history;

import io.akkord.core.graph.CompiledGraph;
import java.util.Comparator;
import java.util.stream.IntStream;

/** How long the critical path would be if one operation were twice as fast. Another path may then be the longest. */
public final class Speedups {

    private final RunHistory history;
    private final int[] runMicros;

    /** Tasks count with their first runs that were recorded by this event. */
    public Speedups(RunHistory history, long event) {
        this.history = history;
        this.runMicros = new int[history.graph().taskCount()];
        long[] recorded = new long[runMicros.length];
        history.runs().forEach(run -> {
            if (run.event() <= event && (recorded[run.task()] == 0 || run.event() < recorded[run.task()])) {
                recorded[run.task()] = run.event();
                runMicros[run.task()] = run.runMicros();
            }
        });
    }

    /** Those whose tasks ran longest together, the longest first. */
    public int[] slowestGroups(int most) {
        long[] sums = new long[history.shape().groups().size()];
        for (int task = 0; task < runMicros.length; task++) {
            sums[history.shape().groupOf(task)] += runMicros[task];
        }
        return IntStream.range(0, sums.length)
                .filter(group -> sums[group] > 0)
                .boxed()
                .sorted(Comparator.comparingLong(group -> -sums[group]))
                .limit(most)
                .mapToInt(Integer::intValue)
                .toArray();
    }

    /** One pass over all edges. */
    public long pathMicrosWithHalfOf(int group) {
        CompiledGraph graph = history.graph();
        long[] lengths = new long[runMicros.length];
        long longest = 0;
        for (int task = 0; task < lengths.length; task++) {
            long below = 0;
            for (int at = graph.inputStart(task); at < graph.inputEnd(task); at++) {
                below = Math.max(below, lengths[graph.input(at)]);
            }
            lengths[task] = below + runMicros[task] / (history.shape().groupOf(task) == group ? 2 : 1);
            longest = Math.max(longest, lengths[task]);
        }
        return longest;
    }
}

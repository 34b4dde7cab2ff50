package io.akkord.core.replay;

import io.akkord.core.collection.IntList;
import io.akkord.core.graph.CompiledGraph;
import io.akkord.core.graph.growth.CallTable;
import io.akkord.core.graph.growth.Vertices;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntPredicate;

/**
 * Finds the waits that have completed with a signal for an input which a choice has dropped. Their signals go to the next waits,
 * unless a task has acted on them or still needs them. Pure tasks that only computed a dropped value have not acted.
 *
 * @param isRequested whether a task with a number is an output or the answer of a call
 * @param isHalted whether a vertex has failed, was cancelled or was skipped
 */
public record LosingWaits(Vertices vertices, CallEffects effects, IntPredicate isRequested, IntPredicate isHalted) {

    /** The waits, the latest first. */
    public int[] behind(int[] dropped) {
        if (effects.waits().isEmpty()) {
            return new int[0];
        }
        Set<Integer> unused = new HashSet<>();
        for (int task : upstream(dropped).descendingSet()) {
            if (task >= 0
                    && !isRequested.test(task)
                    && vertices.readers(task).allMatch(reader -> unused.contains(reader) || hasNotRead(reader))) {
                unused.add(task);
            }
        }
        return unused.stream()
                .filter(effects.waits()::holdsSignal)
                .sorted(Comparator.reverseOrder())
                .mapToInt(Integer::intValue)
                .toArray();
    }

    private TreeSet<Integer> upstream(int[] dropped) {
        TreeSet<Integer> reached = new TreeSet<>();
        IntList open = new IntList();
        Arrays.stream(dropped).forEach(open::add);
        while (!open.isEmpty()) {
            int vertex = open.removeLast();
            if ((isSkipped(vertex) || (vertex >= 0 && onlyPassesOn(vertex))) && reached.add(vertex)) {
                vertices.inputs(vertex).forEach(open::add);
            }
        }
        return reached;
    }

    private boolean isSkipped(int vertex) {
        return isHalted.test(vertex) && (vertex < 0 || !effects.progress().hasRun(vertex));
    }

    private boolean onlyPassesOn(int task) {
        CompiledGraph graph = effects.graph();
        boolean isPure = !graph.options(task).impure()
                && !graph.operation(task).kind().grows()
                && effects.calls().lastBy(task) == CallTable.NONE;
        return effects.progress().hasRun(task)
                && !isHalted.test(task)
                && (isPure || effects.waits().awaits(task));
    }

    private boolean hasNotRead(int reader) {
        return isSkipped(reader) || (reader >= 0 && effects.progress().hasRun(reader) && effects.standsAside(reader));
    }
}

package io.akkord.execution.inline;

import io.akkord.core.graph.growth.GrowingGraph;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;

/** Finds the tasks of some kind, such as failed ones, that keep other tasks from getting their values. */
final class BlockingTasks {
    private BlockingTasks() {}

    /** The tasks among {@link #withLate}. */
    static BitSet of(List<Integer> vertices, GrowingGraph growth, IntPredicate isOfKind) {
        BitSet found = new BitSet();
        withLate(vertices, growth, isOfKind, call -> true).stream()
                .filter(each -> each >= 0)
                .forEach(found::set);
        return found;
    }

    /**
     * Finds them with the late tasks on the way.
     *
     * @param vertices as in {@link io.akkord.core.graph.growth.LateTasks}
     * @param counts whether a call is looked into
     */
    static Set<Integer> withLate(
            List<Integer> vertices, GrowingGraph growth, IntPredicate isOfKind, IntPredicate counts) {
        Set<Integer> seen = new HashSet<>();
        Deque<Integer> open = new ArrayDeque<>(vertices);
        while (!open.isEmpty()) {
            int at = open.remove();
            if ((at < 0 || isOfKind.test(at)) && seen.add(at)) {
                growth.inputs(at).forEach(open::add);
                growth.calls().by(at).filter(counts).map(growth::answerOf).forEach(open::add);
            }
        }
        return seen;
    }
}

package io.akkord.execution.inline;

import io.akkord.core.graph.growth.GrowingGraph;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;

/** Finds the failed tasks that stand between a task and its value. */
final class Obstacles {
    private Obstacles() {}

    /** @param vertex as in {@link io.akkord.core.graph.growth.LateTasks} */
    static BitSet of(int vertex, GrowingGraph growth, IntPredicate failed) {
        BitSet found = new BitSet();
        Set<Integer> seen = new HashSet<>();
        Deque<Integer> open = new ArrayDeque<>(List.of(vertex));
        while (!open.isEmpty()) {
            int at = open.remove();
            if ((at < 0 || failed.test(at)) && seen.add(at)) {
                growth.inputs(at).forEach(open::add);
                growth.answers(at).forEach(open::add);
            }
        }
        seen.stream().filter(each -> each >= 0).forEach(found::set);
        return found;
    }
}

package io.akkord.core.graph.growth;

import io.akkord.core.collection.IntList;
import java.util.HashSet;
import java.util.Set;
import java.util.function.IntPredicate;

/**
 * How far the failure of a task spreads. It follows the readers of the task, and stops at a choice that recovers from it.
 *
 * @param escapes whether it reaches a requested result, and so is a failure of its graph or its call
 * @param recovering the open choices that recover from it
 * @param failing the other open choices that it reaches, which fail with it
 */
public record FailureReach(boolean escapes, int[] recovering, int[] failing) {

    /**
     * Takes time in proportion to the edges behind the task.
     *
     * @param recovers whether an open choice recovers from the failure
     * @param isRequested whether a task with a number is an output or the answer of a call
     * @param isHalted whether a late task is not to run
     */
    public static FailureReach of(
            Vertices growth, int task, IntPredicate recovers, IntPredicate isRequested, IntPredicate isHalted) {
        LateTasks late = growth.lateTasks();
        IntList recovering = new IntList();
        IntList failing = new IntList();
        boolean escapes = false;
        Set<Integer> seen = new HashSet<>();
        IntList open = new IntList();
        for (open.add(task); !open.isEmpty(); ) {
            int vertex = open.removeLast();
            if (late.choice(vertex).isPresent() && !isHalted.test(vertex)) {
                if (recovers.test(vertex)) {
                    recovering.add(vertex);
                    continue;
                }
                failing.add(vertex);
            }
            escapes |= vertex < 0 ? late.isOutput(vertex) : isRequested.test(vertex);
            growth.readers(vertex).filter(seen::add).forEach(open::add);
        }
        return new FailureReach(escapes, recovering.toArray(), failing.toArray());
    }
}

package io.akkord.core.graph.growth;

import io.akkord.api.TaskOptions;
import io.akkord.core.collection.IntColumn;
import io.akkord.core.graph.GraphSegment;
import java.util.BitSet;

/**
 * Keeps effects from being lost by the merging of equal tasks. Two equal pure tasks run once, which is only right as long as
 * they produce no effect. So a task that stands for several, and every task that descends from it, may neither return nor call
 * an effect.
 */
final class MergedTasks {

    /** Instead of a task: what a client sends has no parent. */
    static final int CLIENT = -1;

    private static final String ADVICE =
            "; do not make them mergeable(), so that each has its own effect, or use one Task object"
                    + " in all places if one effect is meant";

    private final BitSet merged = new BitSet();

    /** By task, up to the last that has grown: the client's task from which it descends, and its own parent. */
    private final IntColumn roots = new IntColumn();

    private final IntColumn parents = new IntColumn();

    /** The tasks from which an effect descends. */
    private final BitSet withEffects = new BitSet();

    void mark(int task) {
        merged.set(task);
    }

    /** The graph has a new task, which a parent has returned or called. */
    void add(int task, int parent, boolean isMerged) {
        if (parent != CLIENT) {
            roots.addRepeated(CLIENT, task - roots.size());
            roots.add(rootOf(parent));
            parents.addRepeated(CLIENT, task - parents.size());
            parents.add(parent);
        }
        merged.set(task, isMerged || (parent != CLIENT && merged.get(parent)));
    }

    private int rootOf(int task) {
        int root = task < roots.size() ? roots.get(task) : CLIENT;
        return root == CLIENT ? task : root;
    }

    /** Notes the effects among the tasks that a parent has returned or called. */
    void note(int parent, GraphSegment segment) {
        int task = hasEffect(segment) ? parent : CLIENT;
        while (task != CLIENT && !withEffects.get(task)) {
            withEffects.set(task);
            task = task < parents.size() ? parents.get(task) : CLIENT;
        }
    }

    /** Whether a task, or one that descends from it, has returned or called an effect. */
    boolean hasProducedEffects(int task) {
        return withEffects.get(task);
    }

    /** Whether equal tasks were merged into this one, or into one from which it descends. */
    boolean standsForSeveral(int task) {
        return merged.get(task) || merged.get(rootOf(task));
    }

    private static boolean hasEffect(GraphSegment segment) {
        return segment.optionsTable().stream().anyMatch(TaskOptions::effect);
    }

    /** Refuses the tasks that a parent returns or calls if they have an effect and it stands for several. */
    void requireOwnEffects(int parent, GraphSegment segment) {
        if (standsForSeveral(parent) && hasEffect(segment)) {
            throw new IllegalArgumentException(
                    "several equal tasks were merged into one, which now produces an effect that would happen only once"
                            + ADVICE);
        }
    }

    /** Refuses a client's task that is merged into one that has produced an effect already. */
    void requireNoEffects(int task) {
        if (withEffects.get(task)) {
            throw new IllegalArgumentException(
                    "a task equals an earlier one that has produced an effect, which would not happen again" + ADVICE);
        }
    }
}

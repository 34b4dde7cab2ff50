package io.akkord.core.supervisor;

import io.akkord.api.internal.Awaited;
import io.akkord.api.internal.EntityGraph;
import io.akkord.core.collection.IntList;
import io.akkord.core.graph.growth.CallTable;
import io.akkord.core.supervisor.state.GraphView;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;

/**
 * Finds what does not run when a task is cancelled: first all that depends on it, then, by counting references down, all that only
 * these would have read, or have called for. Cost: the edges of what is found.
 */
final class Skipping {
    private final GraphView state;
    private final Readers readers;
    private final Set<Integer> seen = new HashSet<>();
    private final IntList found = new IntList();
    private final Map<Integer, Integer> readsLeft = new HashMap<>();

    /** Tasks of calls that a failure has ended: they count as readers no more, but their other inputs go on. */
    private final IntList halted = new IntList();

    /** Says which tasks are bodies that may clean up. */
    private final IntPredicate cleansUp;

    /** Whether the tasks are given up for good, so that the search goes on through those that are halted. */
    private boolean isForGood;

    private final IntList bodies = new IntList();
    private final IntList effects = new IntList();

    /** The vertices that are skipped, the bodies that go on to clean up, and the effects whose present try is their last one. */
    record GivenUp(int[] skipped, int[] bodies, int[] effects) {
        GivenUp without(int vertex) {
            return new GivenUp(
                    Arrays.stream(skipped).filter(each -> each != vertex).toArray(), bodies, effects);
        }
    }

    private Skipping(GraphView state, IntPredicate cleansUp) {
        this.state = state;
        this.readers = new Readers(state);
        this.cleansUp = cleansUp;
    }

    /** What goes with a cancelled vertex. That is not among the skipped ones, but it may be one of the bodies. */
    static GivenUp with(GraphView state, int vertex, IntPredicate cleansUp) {
        Skipping rest = new Skipping(state, cleansUp);
        rest.add(vertex);
        if (!rest.bodies.isEmpty()) {
            rest.readers.of(vertex).forEach(rest::add);
        }
        for (int next = 0; next < rest.found.size(); next++) {
            rest.readers.of(rest.found.get(next)).forEach(rest::add);
        }
        return rest.withUnread().without(vertex);
    }

    /** The vertices that are open although their call has failed. */
    static GivenUp restOf(GraphView state, int call, IntPredicate cleansUp) {
        Skipping rest = new Skipping(state, cleansUp);
        rest.abandon(state.answerOf(call));
        return rest.withUnread();
    }

    /**
     * Gives up vertices that have lost a reader, if it was their last one.
     *
     * @param regardless whether they are given up although they are requested or read
     */
    static GivenUp from(GraphView state, int[] vertices, boolean regardless, IntPredicate cleansUp) {
        Skipping rest = new Skipping(state, cleansUp);
        rest.isForGood = true;
        for (int vertex : vertices) {
            if (regardless) {
                rest.abandon(vertex);
            } else {
                rest.readLess(vertex, 0);
            }
        }
        return rest.withUnread();
    }

    private GivenUp withUnread() {
        int next = 0;
        while (next < found.size() || !halted.isEmpty()) {
            if (halted.isEmpty()) {
                int vertex = found.get(next++);
                state.inputs(vertex).forEach(input -> readLess(input, 1));
                state.calls().computedBy(vertex).map(state::answerOf).forEach(this::abandon);
            } else {
                state.inputs(halted.removeLast()).forEach(input -> readLess(input, 0));
            }
        }
        return new GivenUp(Arrays.stream(found.toArray()).sorted().toArray(), bodies.toArray(), effects.toArray());
    }

    private void readLess(int input, int reads) {
        int left = readsLeft.computeIfAbsent(input, readers::openReads) - reads;
        readsLeft.put(input, left);
        if (left == 0 && !readers.isRequested(input)) {
            abandon(input);
        }
    }

    private void abandon(int vertex) {
        add(vertex);
        int call = vertex < 0 ? state.lateTasks().call(vertex) : state.calls().of(vertex);
        boolean passes = isForGood || call != CallTable.NONE;
        if (passes && state.halt(vertex) != 0 && seen.add(vertex)) {
            halted.add(vertex);
        }
    }

    private void add(int vertex) {
        boolean open = vertex < 0 ? state.halt(vertex) == 0 : !state.tasks().isFinal(vertex);
        if (!open || state.cleanUps().isInterrupted(vertex) || !seen.add(vertex)) {
            return;
        }
        if (vertex >= 0 && isCommitted(state, vertex)) {
            effects.add(vertex);
        } else {
            (vertex >= 0 && cleansUp.test(vertex) ? bodies : found).add(vertex);
        }
    }

    /**
     * A try of an effect that a worker was given runs to its end: it may have happened, and its worker may begin it until it hears.
     * The same holds for a call that an entity was sent, so its answer is waited for.
     */
    static boolean isCommitted(GraphView state, int task) {
        return isUnsettled(state, task)
                && !state.retries().isRecalled(task, state.tasks().attempt(task));
    }

    /** As {@link #isCommitted}, with recalled effects. One that was committed when it was given up still runs, so clean-ups wait for it. */
    static boolean isUnsettled(GraphView state, int task) {
        if (state.waits().awaits(task)) {
            return state.waits().awaited(task) instanceof Awaited.Result result && EntityGraph.isAnswer(result.key());
        }
        return state.hasOpenTryOfEffect(task);
    }
}

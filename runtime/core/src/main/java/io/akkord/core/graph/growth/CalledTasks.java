package io.akkord.core.graph.growth;

import io.akkord.core.graph.GraphSegment;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;

/**
 * Knows what the tasks in the segments of calls have become in their graph, so that a later call can refer to them. It also knows which of
 * them are steps that a saga has settled.
 */
public final class CalledTasks {

    /** Instead of a source: the task was left out, because only a reused task would have read it. */
    static final long LEFT_OUT = Long.MIN_VALUE;

    private final CallTable calls;
    private final Numbering numbering;
    private final MergedTasks merged;

    /** For each call, the {@linkplain ValueSource sources} of its tasks. */
    private final List<long[]> sources = new ArrayList<>();

    private final Set<Long> settled = new HashSet<>();
    private final BitSet settledCalls = new BitSet();

    CalledTasks(CallTable calls, Numbering numbering, MergedTasks merged) {
        this.calls = calls;
        this.numbering = numbering;
        this.merged = merged;
    }

    /** Takes the sources of the newest call's tasks. */
    void add(CallHeader header, long[] ofTasks) {
        sources.add(ofTasks);
        if (header.is(CallHeader.Role.SETTLE)) {
            for (CallHeader.Place step : header.subjects()) {
                settled.add(source(step));
                settledCalls.set(calls.find(step.call()));
            }
        }
    }

    long source(CallHeader.Place place) {
        int call = calls.find(place.call());
        return call == CallTable.NONE || place.index() >= sources.get(call).length
                ? LEFT_OUT
                : sources.get(call)[place.index()];
    }

    public boolean exists(CallHeader.Place place) {
        return source(place) != LEFT_OUT;
    }

    /** Returns the vertex of a task that {@link #exists}. */
    public int vertex(CallHeader.Place place) {
        int number = numbering.numberOf(source(place));
        return number >= 0 ? number : LateTasks.vertex(source(place));
    }

    /** Returns the vertex that stands for the result of a task that {@link #exists}. */
    public int result(CallHeader.Place place) {
        return numbering.vertex(source(place));
    }

    /** Returns the call that has brought a vertex, as in {@link CallTable#of}. */
    public int callOf(int vertex) {
        return vertex < 0 ? numbering.lateTasks().call(vertex) : calls.of(vertex);
    }

    /** Whether a vertex has returned or called an effect, directly or not. */
    public boolean hasProducedEffects(int vertex) {
        return vertex >= 0 && merged.hasProducedEffects(vertex);
    }

    /** Whether equal tasks were merged into a task, or into one from which it descends. */
    public boolean standsForSeveral(int task) {
        return merged.standsForSeveral(task);
    }

    /** Whether a vertex belongs to a step that its saga has stopped in order to undo it. */
    public boolean isSettled(int vertex) {
        if (settledCalls.isEmpty()) {
            return false;
        }
        int call = callOf(vertex);
        return (call != CallTable.NONE && settledCalls.get(call)) || settled.contains((long) vertex);
    }

    /** Returns the indexes of the tasks that a call needs, if those for which {@code isReused} holds need no inputs. */
    public static BitSet needed(GraphSegment call, IntPredicate isReused) {
        BitSet needed = new BitSet();
        needed.set(call.outputs()[0]);
        for (int task = needed.length() - 1; task >= 0; task = needed.previousSetBit(task - 1)) {
            if (!isReused.test(task)) {
                Arrays.stream(call.inputs(), call.inputOffsets()[task], call.inputOffsets()[task + 1])
                        .forEach(needed::set);
            }
        }
        return needed;
    }
}

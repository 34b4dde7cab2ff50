package io.akkord.core.supervisor;

import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphView;
import java.util.Comparator;
import java.util.Optional;
import java.util.PriorityQueue;

/** Cancels the calls whose time is over. A limit is recorded when it is first given, so no restart sets it back. */
final class CallLimits implements Deadlines {

    private record Limit(long dueMillis, int call) {}

    private final GraphView state;
    private final Recorder recorder;
    private final CallOutcomes outcomes;
    private final PriorityQueue<Limit> limits =
            new PriorityQueue<>(Comparator.comparingLong(Limit::dueMillis).thenComparingInt(Limit::call));

    CallLimits(GraphView state, Recorder recorder, CallOutcomes outcomes) {
        this.state = state;
        this.recorder = recorder;
        this.outcomes = outcomes;
        state.marks().limits().keySet().forEach(this::watch);
    }

    /** Gives a call a limit, unless it has one or has ended. */
    void set(int call, long dueMillis) {
        if (!state.marks().limits().containsKey(call) && outcomes.isOpen(call)) {
            recorder.record(new GraphEvent.CallLimited(call, dueMillis));
            watch(call);
        }
    }

    /** Watches the limit of a call that is open, or open again, if it has one. */
    void watch(int call) {
        Optional.ofNullable(state.marks().limits().get(call)).ifPresent(due -> limits.add(new Limit(due, call)));
    }

    @Override
    public long nextDueMillis() {
        while (!limits.isEmpty() && !isInForce(limits.element())) {
            limits.remove();
        }
        return limits.isEmpty() ? Long.MAX_VALUE : limits.element().dueMillis();
    }

    @Override
    public void advance(long wallMillis) {
        while (nextDueMillis() <= wallMillis) {
            int call = limits.remove().call();
            outcomes.giveUp(call);
            outcomes.answer(call);
        }
    }

    private boolean isInForce(Limit limit) {
        return outcomes.isOpen(limit.call())
                && state.marks().limits().getOrDefault(limit.call(), Long.MIN_VALUE) == limit.dueMillis();
    }
}

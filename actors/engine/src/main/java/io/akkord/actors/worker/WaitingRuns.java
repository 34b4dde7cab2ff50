package io.akkord.actors.worker;

import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * Runs that have nothing to do at the moment. Their slots sleep in them for a while, since a run that goes on costs no new
 * actor. For callers under the host's lock.
 */
final class WaitingRuns {

    /** To hand a task to a slot that is awake costs both of them about so much. */
    private static final long HANDOVER_NANOS = 2_000;

    /** Before anything was measured. */
    private static final long USUAL_WAKE_NANOS = 50_000;

    private static final long LONGEST_WAKE_NANOS = 1_000_000;
    private static final int SMOOTHING = 8;

    private final ArrayDeque<BodyRun> waiting = new ArrayDeque<>();
    private long wakeNanos = USUAL_WAKE_NANOS;
    private boolean hasMissed;

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    void add(BodyRun run) {
        if (!waiting.contains(run)) {
            waiting.push(run);
        }
    }

    /** The last one to be called. */
    void addLast(BodyRun run) {
        waiting.addLast(run);
    }

    void remove(BodyRun run) {
        waiting.remove(run);
    }

    /**
     * Whether the slot that would be called is to be called for work that takes so long. One that is awake is, unless handing
     * the work over takes longer; one that sleeps is if others would not do the work before it wakes.
     */
    boolean isWorthACall(long readyNanos) {
        BodyRun next = waiting.peek();
        if (next != null && next.turn().isAwake()) {
            return readyNanos >= HANDOVER_NANOS;
        }
        hasMissed |= readyNanos >= HANDOVER_NANOS;
        return readyNanos >= wakeNanos;
    }

    /** The one to call, which came last: its slot is the one that most probably is still awake. Null if none waits. */
    @Nullable
    BodyRun poll() {
        return waiting.poll();
    }

    /** Whether there has been work since the last answer that a slot could have done if it had not slept. */
    boolean hasMissed() {
        boolean missed = hasMissed;
        hasMissed = false;
        return missed;
    }

    /** A slot looked for work so long after it was called; 0 if it was awake. */
    void woke(long afterNanos) {
        if (afterNanos > 0) {
            wakeNanos += (Math.min(afterNanos, LONGEST_WAKE_NANOS) - wakeNanos) / SMOOTHING;
        }
    }
}

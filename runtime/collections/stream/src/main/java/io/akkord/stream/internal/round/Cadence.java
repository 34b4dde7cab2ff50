package io.akkord.stream.internal.round;

import io.akkord.stream.internal.outbox.Outbox;
import io.akkord.stream.internal.source.BatchPlan;
import io.akkord.stream.internal.source.Offsets;

/**
 * How many batches a round has room for, and how long it waits for them. It follows the traffic, because a step that is not used
 * still costs its tasks.
 */
public record Cadence(int steps, long waitMillis) {

    /** How often an active stream reports its figures. */
    static final long ROUND_MILLIS = 10_000;

    private static final long IDLE_MILLIS = 600_000;
    private static final int MAX_STEPS = 100;
    private static final int CATCH_UP_STEPS = 10;
    private static final int GROWTH = 6;

    /** The first round after a start reads what is there, and waits for nothing. */
    static final Cadence FIRST = new Cadence(CATCH_UP_STEPS, 0);

    /** A round that plans no batch. It rewinds or converts a stream, or repeats a batch. */
    static final Cadence PREPARING = new Cadence(0, 0);

    boolean isIdle() {
        return waitMillis >= IDLE_MILLIS;
    }

    /** A round ends in time for the next delivery, so a stream is not idle while output waits. */
    Cadence delivering(Outbox outbox) {
        return outbox.isEmpty() ? this : new Cadence(steps, outbox.pauseMillis().orElse(ROUND_MILLIS));
    }

    /** @param batches the number that this round has had */
    Cadence next(long batches, Offsets offsets, long everyMillis) {
        if (steps == 0) {
            return FIRST;
        }
        if (batches == 0 && waitMillis > 0 && offsets.pace().reason() == BatchPlan.Reason.ROUND_OVER) {
            return new Cadence(1, Math.max(IDLE_MILLIS, everyMillis));
        }
        long paced = Math.min(ROUND_MILLIS / everyMillis, batches == steps ? GROWTH * batches : 2 * batches + GROWTH);
        long wanted = offsets.pace().isCatchingUp() ? Math.max(paced, CATCH_UP_STEPS) : paced;
        return new Cadence(Math.clamp(wanted, 1, MAX_STEPS), ROUND_MILLIS);
    }
}

package io.akkord.core.liveness;

/**
 * The last that a worker heard from a coordinator about its lease, and how far it may rely on it before it begins what nobody
 * else may have.
 *
 * <p>The answer proves that the worker had not been given up when it was asked for, and no clock of the worker proves that for later
 * on: in a virtual machine that is paused, all of them stand still. So it counts for a moment only, and then the worker asks again.
 * An answer may also have waited here while the worker was frozen; that is seen by when its question was sent.
 *
 * @param sentNanos when the worker asked, by its {@link SleeplessTime}, as all times here
 * @param leaseNanos so long from then on it is given up by nobody
 * @param heardNanos when the answer came
 */
public record LeaseAnswer(long sentNanos, long leaseNanos, long heardNanos) {

    /** Enough to begin what has waited for the answer, also on a busy machine. */
    static final long MOMENT_NANOS = 50_000_000L;

    /** Whether the coordinator certainly still counts the worker as alive. */
    public boolean isCertain(long nowNanos) {
        return nowNanos - heardNanos < MOMENT_NANOS && lasts(nowNanos);
    }

    /** Whether the lease has not run out, by the worker's own clock. */
    public boolean lasts(long nowNanos) {
        return nowNanos - sentNanos < leaseNanos;
    }

    /** The one of two whose question was sent later. */
    public LeaseAnswer orLater(LeaseAnswer other) {
        return other.sentNanos - sentNanos > 0 ? other : this;
    }
}

package io.akkord.core.load;

/** What the graphs of one coordinator last heard from the allocator, so that a new graph need not ask first. Any thread may use it. */
public final class Contention {
    /** The allocator counts as absent after this time without an answer. */
    public static final long PATIENCE_NANOS = 3_000_000_000L;

    private static final long ABSENCE_NANOS = 3 * PATIENCE_NANOS;

    private long allocator;
    private long term = -1;
    private volatile boolean isContended;
    private volatile boolean isMissed;
    private volatile long sinceNanos;

    public synchronized void answered(long by, long inTerm, boolean contended, long nowNanos) {
        if (by != allocator || inTerm >= term) {
            allocator = by;
            term = inTerm;
            sinceNanos = nowNanos;
            isMissed = false;
            isContended = contended;
        }
    }

    /** A graph has waited in vain for an answer. */
    public synchronized void unanswered(long nowNanos) {
        if (!isContended(nowNanos)) {
            isContended = false;
            isMissed = true;
            sinceNanos = nowNanos;
        }
    }

    public boolean isContended(long nowNanos) {
        return isContended && nowNanos - sinceNanos < PATIENCE_NANOS;
    }

    public boolean isAllocatorAbsent(long nowNanos) {
        return isMissed && nowNanos - sinceNanos < ABSENCE_NANOS;
    }
}

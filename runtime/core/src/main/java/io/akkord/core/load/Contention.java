package io.akkord.core.load;

/** What the graphs of one coordinator last heard from the allocator, so that a new graph need not ask first. Any thread may use it. */
public final class Contention {
    /** The allocator counts as absent after this time without an answer. */
    private static final long PATIENCE_NANOS = 3_000_000_000L;

    private static final long ABSENCE_NANOS = 3 * PATIENCE_NANOS;

    /** An allocator in the same process is more likely to be short of processor time than to be gone. */
    private static final long LOCAL_PATIENCE_NANOS = 5 * PATIENCE_NANOS;

    private volatile long patienceNanos = PATIENCE_NANOS;
    private long allocator;
    private long term = -1;
    private volatile boolean isContended;
    private volatile boolean isMissed;
    private volatile long sinceNanos;

    public void allocatorIsHere() {
        patienceNanos = LOCAL_PATIENCE_NANOS;
    }

    public long patienceNanos() {
        return patienceNanos;
    }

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
        return isContended && nowNanos - sinceNanos < patienceNanos;
    }

    public boolean isAllocatorAbsent(long nowNanos) {
        return isMissed && nowNanos - sinceNanos < ABSENCE_NANOS;
    }
}

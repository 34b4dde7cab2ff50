package io.akkord.core.scaling;

import java.util.stream.LongStream;

/**
 * The mean number of slots that tasks have occupied in the last ten seconds. It also sees the graphs that are too short for any
 * survey of their tasks. Any thread may use it.
 */
public final class BusySlots {

    private static final long SECOND = 1_000_000_000;
    private static final int SECONDS = 10;

    /** The run time that falls into each of the last seconds, as a ring. */
    private final long[] nanos = new long[SECONDS];

    private long second = Long.MIN_VALUE;

    /** Tasks with these run times have just ended. */
    public synchronized void ended(LongStream runNanos, long nowNanos) {
        long end = advance(nowNanos);
        runNanos.forEach(run -> add(Math.max(end - run, windowStart()), end));
    }

    private void add(long start, long end) {
        for (long each = Math.floorDiv(start, SECOND); each <= second; each++) {
            nanos[Math.floorMod(each, SECONDS)] += Math.min(end, (each + 1) * SECOND) - Math.max(start, each * SECOND);
        }
    }

    /** @param runningSince when each of the tasks began that are still running */
    public synchronized double mean(LongStream runningSince, long nowNanos) {
        long end = advance(nowNanos);
        long running =
                runningSince.map(start -> end - Math.max(start, windowStart())).sum();
        return (double) (LongStream.of(nanos).sum() + running) / (end - windowStart());
    }

    private long windowStart() {
        return (second - SECONDS + 1) * SECOND;
    }

    /** Returns a time in the latest second, since another thread may have been here with a later reading of the clock. */
    private long advance(long nowNanos) {
        long present = Math.floorDiv(nowNanos, SECOND);
        for (long each = Math.max(second, present - SECONDS) + 1; each <= present; each++) {
            nanos[Math.floorMod(each, SECONDS)] = 0;
        }
        second = Math.max(second, present);
        return Math.max(nowNanos, second * SECOND);
    }
}

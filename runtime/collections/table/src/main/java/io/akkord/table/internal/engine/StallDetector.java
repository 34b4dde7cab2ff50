package io.akkord.table.internal.engine;

import java.time.Duration;

/**
 * Tells a statement that is deadlocked from one that is slow, by samples of its thread. A deadlocked DuckDB polls for
 * work, which takes up to 0.6% of a processor. Samples are counted instead of time, so that a pause of the whole
 * process counts as one.
 */
final class StallDetector {
    /** A thread that gets one part in so many of a processor is computing. */
    private static final int LEAST_SHARE = 50;

    /**
     * @param cpuNanos negative if the JVM does not measure it
     * @param isBusy whether the thread, or one for I/O, runs or waits for a processor or a file system
     * @param transfers changes whenever the thread reads or writes
     */
    record Sample(long cpuNanos, boolean isBusy, String transfers) {}

    private final Duration period;
    private Sample first = new Sample(0, false, "");
    private int samples;
    private int busy;

    StallDetector(Duration period) {
        this.period = period;
    }

    /** Takes the next sample, and returns whether there was no sign of progress for as long as the limit. */
    boolean isStalled(Sample now, Duration limit) {
        long needed = limit.dividedBy(period);
        busy += now.isBusy ? 1 : 0;
        if (samples++ == 0
                || now.cpuNanos < 0
                || now.cpuNanos - first.cpuNanos > limit.toNanos() / LEAST_SHARE
                || !now.transfers.equals(first.transfers)
                || busy > needed / 2) {
            first = now;
            samples = 1;
            busy = 0;
        }
        return samples > needed;
    }

    /** Notes a sign of progress that the samples do not show. */
    void reset() {
        samples = 0;
    }
}

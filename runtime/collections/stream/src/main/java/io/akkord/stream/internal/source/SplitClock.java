package io.akkord.stream.internal.source;

import java.util.Optional;

/**
 * Follows the event times of a split through one batch. A time that is ahead of the wall clock comes from a fast clock, and would
 * make the records of all other clocks late, so the split does not reach it. A split that has only such times for as long as the
 * stream would wait for a silent one follows the wall clock instead.
 */
public final class SplitClock {
    /** Hosts differ a little, and a batch reads records that are written just after it was planned. */
    private static final long TOLERANCE_MILLIS = 1_000;

    private final long nowMillis;
    private final long patienceMillis;
    private long records;
    private long latest;
    private long reached;
    private long aheadSinceMillis;

    /** @param nowMillis the wall clock, or the greatest value to believe all times */
    public SplitClock(SplitHistory past, long nowMillis, long patienceMillis) {
        this.nowMillis = nowMillis;
        this.patienceMillis = patienceMillis;
        this.records = past.records();
        this.latest = past.latest();
        this.reached = past.reached();
        this.aheadSinceMillis =
                past.doubt().map(SplitHistory.Doubt::sinceMillis).orElse(0L);
    }

    /** Counts a record, and returns its number in the split. */
    public long count() {
        return records++;
    }

    public long reached() {
        return reached;
    }

    public void note(long time) {
        latest = Math.max(latest, time);
        if (time - TOLERANCE_MILLIS <= nowMillis) {
            reached = Math.max(reached, time);
            aheadSinceMillis = 0;
        } else if (aheadSinceMillis == 0) {
            aheadSinceMillis = nowMillis;
        }
    }

    public SplitHistory history() {
        boolean followsClock = aheadSinceMillis != 0 && nowMillis - aheadSinceMillis >= patienceMillis;
        long end = followsClock ? Math.max(reached, Math.min(latest, nowMillis)) : reached;
        return new SplitHistory(
                records,
                latest,
                end < latest ? Optional.of(new SplitHistory.Doubt(end, aheadSinceMillis)) : Optional.empty());
    }
}

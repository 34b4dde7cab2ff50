package io.akkord.core.link;

import java.time.Duration;

/**
 * How often the owner of links ticks: ten times a second, and once a second when nothing has happened for a while. A graph whose
 * tasks wait or run for hours then costs little. Not thread-safe.
 */
public final class TickPace {
    public static final int TICKS_A_SECOND = 10;

    private static final int QUIET_TICKS = 30 * TICKS_A_SECOND;
    private static final Duration SLOW = Duration.ofSeconds(1);
    private static final Duration FAST = SLOW.dividedBy(TICKS_A_SECOND);

    private long ticks;
    private long activeAt;
    private boolean isSlow;

    public Duration period() {
        return isSlow ? SLOW : FAST;
    }

    /** The time so far, counted in fast ticks. */
    public long ticks() {
        return ticks;
    }

    /** Whether the last tick completed a second. */
    public boolean isFullSecond() {
        return ticks % TICKS_A_SECOND == 0;
    }

    /** Counts a tick, and returns whether the period has changed. */
    public boolean tick() {
        ticks += isSlow ? TICKS_A_SECOND : 1;
        return change(isFullSecond() && ticks - activeAt >= QUIET_TICKS);
    }

    /** Notes that something was sent, received or recorded, and returns whether the period has changed. */
    public boolean active() {
        activeAt = ticks;
        return change(false);
    }

    /** Nothing is expected for a long time, so the pace slows down at the next full second. */
    public void rest() {
        activeAt = ticks - QUIET_TICKS;
    }

    private boolean change(boolean slow) {
        boolean changes = slow != isSlow;
        isSlow = slow;
        return changes;
    }
}

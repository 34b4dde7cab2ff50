package io.akkord.stream;

import java.time.Duration;

/**
 * Defines how records are grouped by event time. A window includes its start and excludes its end. Tumbling and sliding
 * windows are aligned to the Unix epoch, so one-day windows start at midnight UTC. Durations must be positive whole
 * milliseconds.
 *
 * <pre>{@code
 * Windows everyMinute = Windows.tumbling(Duration.ofMinutes(1));
 * Windows lastHour = Windows.sliding(Duration.ofHours(1), Duration.ofMinutes(5));
 * Windows visits = Windows.sessions(Duration.ofMinutes(30));
 * }</pre>
 */
public final class Windows {

    /** A record is reduced into each of its windows. */
    private static final int MOST_OVERLAPPING = 1_000;

    private final long sizeMillis;
    private final long slideMillis;

    private Windows(long sizeMillis, long slideMillis) {
        this.sizeMillis = sizeMillis;
        this.slideMillis = slideMillis;
    }

    /** Returns consecutive, non-overlapping windows of a fixed size. */
    public static Windows tumbling(Duration size) {
        return sliding(size, size);
    }

    /**
     * Returns fixed-size windows that start at a regular interval. A record counts toward every window that contains
     * its event time.
     *
     * @param size the length of each window
     * @param every the slide, which is the time between the starts of consecutive windows
     * @throws IllegalArgumentException if the slide is not between one thousandth of the size and the full size
     */
    public static Windows sliding(Duration size, Duration every) {
        Windows windows = new Windows(Millis.of("the size", size, 1), Millis.of("the slide", every, 1));
        if (windows.slideMillis > windows.sizeMillis || windows.sizeMillis / windows.slideMillis > MOST_OVERLAPPING) {
            throw new IllegalArgumentException(
                    "the slide must be between a thousandth of the window size and the full size of "
                            + Millis.show(size) + ", but is " + Millis.show(every));
        }
        return windows;
    }

    /** Returns session windows, which end when a key has had no record for the given gap of event time. */
    public static Windows sessions(Duration gap) {
        return new Windows(Millis.of("the gap", gap, 1), 0);
    }

    long sizeMillis() {
        return sizeMillis;
    }

    long slideMillis() {
        return slideMillis;
    }
}

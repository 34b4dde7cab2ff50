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

    /**
     * Returns consecutive, non-overlapping windows of a fixed size.
     *
     * <p>Each record belongs to exactly one window. With a size of one minute, a record at 09:01:00 belongs to the
     * window from 09:01 to 09:02. Changing the size for an existing stream requires
     * {@link StreamOptions#droppingUnusedState()}, which discards the open windows.
     *
     * @param size the length of each window, in whole milliseconds from 1 ms to 100 years
     * @throws IllegalArgumentException if the size is invalid
     */
    public static Windows tumbling(Duration size) {
        return sliding(size, size);
    }

    /**
     * Returns fixed-size windows that start at a regular interval. A record counts toward every window that contains
     * its event time.
     *
     * <p>The number of results grows with the ratio of size to slide. With one-hour windows that start every five
     * minutes, each record contributes to 12 windows. Kafka Streams calls these windows hopping windows.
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

    /**
     * Returns session windows, which end when a key has had no record for the given gap of event time.
     *
     * <p>A session starts at its first record and ends one gap after its last record. Sessions have no maximum length,
     * so a key that never pauses produces no result while the stream runs. A record that belongs to a closed session is
     * late and does not reopen the session.
     *
     * @param gap the period of inactivity, in whole milliseconds from 1 ms to 100 years
     * @throws IllegalArgumentException if the gap is invalid
     */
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

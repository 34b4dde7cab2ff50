package io.akkord.stream;

import io.akkord.api.Operation2;
import io.akkord.api.Portable;
import io.akkord.stream.internal.operator.FixedWindows;
import io.akkord.stream.internal.operator.KeyedOperator;
import io.akkord.stream.internal.operator.PanedWindows;
import io.akkord.stream.internal.operator.SessionWindows;
import io.akkord.stream.internal.time.Watermark;
import java.time.Duration;
import java.time.ZoneId;
import java.util.Optional;

/**
 * Defines how records are grouped by event time. A window includes its start and excludes its end. Tumbling and sliding
 * windows are aligned to the Unix epoch, so one-day windows start at midnight UTC unless {@link #inZone} gives them a
 * time zone. Durations must be positive whole milliseconds. Instances are immutable.
 *
 * <pre>{@code
 * Windows everyMinute = Windows.tumbling(Duration.ofMinutes(1));
 * Windows lastHour = Windows.sliding(Duration.ofHours(1), Duration.ofMinutes(5));
 * Windows visits = Windows.sessions(Duration.ofMinutes(30));
 * Windows today = Windows.tumbling(Duration.ofDays(1))
 *     .inZone(ZoneId.of("Europe/Berlin"))
 *     .withEarlyResults(Duration.ofSeconds(10))
 *     .withAllowedLateness(Duration.ofHours(6));
 * }</pre>
 */
public sealed class Windows {

    /** A single record causes a result for each of its windows. */
    private static final int MOST_OVERLAPPING = 1_000;

    private final long sizeMillis;
    private final long slideMillis;

    private Windows(long sizeMillis, long slideMillis) {
        this.sizeMillis = sizeMillis;
        this.slideMillis = slideMillis;
    }

    record Options(Optional<String> zone, long latenessMillis, long earlyMillis) {
        static final Options NONE = new Options(Optional.empty(), 0, 0);
    }

    /** Programs store and hash windows as values, so the fields of both classes must not change. */
    private static final class WithOptions extends Windows {
        private final Options options;

        WithOptions(Windows lengths, Options options) {
            super(lengths.sizeMillis, lengths.slideMillis);
            this.options = options;
        }

        @Override
        Options options() {
            return options;
        }
    }

    Options options() {
        return Options.NONE;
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

    /**
     * Returns windows that accept records for some time after they have closed. A window is emitted when the watermark
     * reaches its end, and again for each record that arrives until the watermark reaches the end plus the allowed
     * lateness. Only the records beyond that are dropped as late. Each result covers all of the window's records so
     * far, so write the results to a sink that replaces rows by key and start.
     *
     * <p>The state of a window is kept for the allowed lateness. A deployment can change the lateness and keeps the
     * state, but a window that was already discarded is never updated. The stream can be rewound only to a time that is
     * at least the allowed lateness behind its watermark.
     *
     * @param lateness the event time for which a closed window is kept, in whole milliseconds from zero to 100 years
     * @throws IllegalArgumentException if the lateness is invalid
     * @throws IllegalStateException if these are session windows
     * @see KeyedStream#reduceWithTiming
     */
    public Windows withAllowedLateness(Duration lateness) {
        requireFixed("allowed lateness");
        long millis = Millis.of("the allowed lateness", lateness, 0);
        return new WithOptions(
                this, new Options(options().zone(), millis, options().earlyMillis()));
    }

    /**
     * Returns windows that are also emitted while they are open. One interval of wall-clock time after a key has
     * changed, each of its changed and open windows is emitted with its aggregate so far. The result at the end of the
     * window follows as usual. Which early results there are depends on the clock, but the other results do not.
     *
     * <p>A deployment can add, change or remove early results, and keeps the state.
     *
     * @param interval the least time between two early results of a window, in whole milliseconds from 1 ms to 100 years
     * @throws IllegalArgumentException if the interval is invalid
     * @throws IllegalStateException if these are session windows
     * @see KeyedStream#reduceWithTiming
     */
    public Windows withEarlyResults(Duration interval) {
        requireFixed("early results");
        long millis = Millis.of("the interval of early results", interval, 1);
        return new WithOptions(this, new Options(options().zone(), options().latenessMillis(), millis));
    }

    /**
     * Returns windows whose size and slide are calendar days in a time zone. A day starts at local midnight, or at its
     * first instant if the clocks skip midnight, and is shorter or longer than 24 hours when the offset changes. Windows
     * that slide by several days are counted from January 1, 1970, so windows of seven days start on Thursdays.
     *
     * <p>Changing the zone for an existing stream requires {@link StreamOptions#droppingUnusedState()}, which discards
     * the open windows.
     *
     * @param zone the zone whose rules each worker takes from its JDK
     * @throws IllegalStateException if these are session windows, or if the size or the slide is no whole number of days
     */
    public Windows inZone(ZoneId zone) {
        requireFixed("a time zone");
        long day = Duration.ofDays(1).toMillis();
        if (sizeMillis % day != 0 || slideMillis % day != 0) {
            throw new IllegalStateException("windows in a time zone must last and slide by whole days, but these last "
                    + sizeMillis + " ms and slide by " + slideMillis + " ms");
        }
        return new WithOptions(
                this,
                new Options(
                        Optional.of(zone.getId()),
                        options().latenessMillis(),
                        options().earlyMillis()));
    }

    private void requireFixed(String option) {
        if (slideMillis == 0) {
            throw new IllegalStateException(
                    "session windows cannot have " + option
                            + ", because their bounds depend on their records; use tumbling or sliding windows, or a process function");
        }
    }

    KeyedOperator operator(Portable<Operation2<Object, Object, Object>> reduce, boolean hasTiming) {
        if (hasTiming) {
            requireFixed("results with a timing");
        }
        if (slideMillis == 0) {
            return new SessionWindows(sizeMillis, reduce);
        }
        FixedWindows plain = new FixedWindows(sizeMillis, slideMillis, reduce);
        Options options = options();
        return options.equals(Options.NONE) && !hasTiming
                ? plain
                : new PanedWindows(
                        plain,
                        options.zone(),
                        options.latenessMillis(),
                        options.earlyMillis(),
                        hasTiming,
                        Watermark.NO_TIME);
    }
}

package io.akkord.stream;

import io.akkord.stream.connect.Sink;
import io.akkord.stream.plan.Rules;
import io.akkord.stream.value.SetAside;
import java.time.Duration;
import java.util.Optional;

/** How a stream is run. Each method gives a changed copy. */
public final class StreamOptions {

    public static final StreamOptions DEFAULT =
            new StreamOptions(new Rules(2, 200, 0, 30_000, 3_600_000, false, false, Optional.empty()));

    private static final int MOST_LANES = 256;

    private final Rules rules;

    private StreamOptions(Rules rules) {
        this.rules = rules;
    }

    /** So many tasks share each step of a batch; 2 by default. A stream that has state keeps the number with which it began. */
    public StreamOptions withLanes(int lanes) {
        if (lanes < 1 || lanes > MOST_LANES) {
            throw new IllegalArgumentException("the number of lanes is " + lanes + "; give 1 to " + MOST_LANES);
        }
        return new StreamOptions(new Rules(
                lanes,
                rules.everyMillis(),
                rules.latenessMillis(),
                rules.idleMillis(),
                rules.aheadMillis(),
                rules.ends(),
                rules.skipsPoison(),
                rules.aside()));
    }

    /** A batch begins so often, and sooner while the stream is behind; 200 ms by default. */
    public StreamOptions every(Duration pause) {
        return new StreamOptions(new Rules(
                rules.lanes(),
                Millis.of("the pause", pause, 100),
                rules.latenessMillis(),
                rules.idleMillis(),
                rules.aheadMillis(),
                rules.ends(),
                rules.skipsPoison(),
                rules.aside()));
    }

    /** A record counts in windows and joins unless its split had one before it that is more than this ahead of it; 0 by default. */
    public StreamOptions withLateness(Duration allowed) {
        return new StreamOptions(new Rules(
                rules.lanes(),
                rules.everyMillis(),
                Millis.of("the lateness", allowed, 0),
                rules.idleMillis(),
                rules.aheadMillis(),
                rules.ends(),
                rules.skipsPoison(),
                rules.aside()));
    }

    /** No window waits for a split that has had no record for so long, by the clock; 30 s by default. */
    public StreamOptions withIdleness(Duration silence) {
        return new StreamOptions(new Rules(
                rules.lanes(),
                rules.everyMillis(),
                rules.latenessMillis(),
                Millis.of("the idleness", silence, 0),
                rules.aheadMillis(),
                rules.ends(),
                rules.skipsPoison(),
                rules.aside()));
    }

    /** A record whose time is further ahead of the clock is poison; an hour by default. */
    public StreamOptions withAhead(Duration most) {
        return new StreamOptions(new Rules(
                rules.lanes(),
                rules.everyMillis(),
                rules.latenessMillis(),
                rules.idleMillis(),
                Millis.of("the time ahead", most, 0),
                rules.ends(),
                rules.skipsPoison(),
                rules.aside()));
    }

    /** It ends once it has read all that is there, and then closes all windows: for the files of yesterday, or to drain a stream. */
    public StreamOptions untilEnd() {
        return new StreamOptions(new Rules(
                rules.lanes(),
                rules.everyMillis(),
                rules.latenessMillis(),
                rules.idleMillis(),
                rules.aheadMillis(),
                true,
                rules.skipsPoison(),
                rules.aside()));
    }

    /** A record that cannot be read, or on which a function throws, is counted and left out. By default the stream fails there. */
    public StreamOptions skippingPoison() {
        return new StreamOptions(new Rules(
                rules.lanes(),
                rules.everyMillis(),
                rules.latenessMillis(),
                rules.idleMillis(),
                rules.aheadMillis(),
                rules.ends(),
                true,
                rules.aside()));
    }

    /** Late records go there, and poison that is skipped. By default they are only counted. */
    public StreamOptions settingAside(Sink<? super SetAside> sink) {
        return new StreamOptions(new Rules(
                rules.lanes(),
                rules.everyMillis(),
                rules.latenessMillis(),
                rules.idleMillis(),
                rules.aheadMillis(),
                rules.ends(),
                rules.skipsPoison(),
                Optional.of(sink)));
    }

    Rules rules() {
        return rules;
    }
}

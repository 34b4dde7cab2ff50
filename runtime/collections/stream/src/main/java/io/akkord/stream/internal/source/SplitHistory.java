package io.akkord.stream.internal.source;

import io.akkord.stream.internal.time.Watermark;
import java.util.Optional;

/**
 * What a split has had so far: how many records, and the latest event time.
 *
 * @param doubt is present while the latest time is one that was ahead of the clock when it was read
 */
public record SplitHistory(long records, long latest, Optional<Doubt> doubt) {

    public static final SplitHistory NONE = new SplitHistory(0, Watermark.NO_TIME);

    /**
     * @param reached the event time that the watermark goes by
     * @param sinceMillis since when, by the clock, all records have been ahead of it, or 0 if the last one was not
     */
    public record Doubt(long reached, long sinceMillis) {}

    public SplitHistory(long records, long latest) {
        this(records, latest, Optional.empty());
    }

    /** The event time that the watermark goes by. */
    public long reached() {
        return doubt.map(Doubt::reached).orElse(latest);
    }

    /** As {@link #reached}, for a split that has fallen silent. Its latest time counts once the clock has passed it. */
    long reachedBy(long clockMillis) {
        return latest <= clockMillis ? latest : reached();
    }
}

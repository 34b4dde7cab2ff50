package io.akkord.stream.internal.source;

import io.akkord.stream.connect.Range;
import io.akkord.stream.internal.time.Position;

/**
 * A range of a split, with what its reader has to know about the split.
 *
 * @param past what the split had before the range
 * @param rank see {@link Position}
 * @param firstNew the first offset that was not read before the last rewind
 */
public record Slice(Range range, SplitHistory past, int rank, Activity activity, long firstNew) {

    /** What the source has reported about the split. */
    public enum Activity {
        UNKNOWN,
        BLOCKED,
        IDLE
    }

    public boolean hasRecords() {
        return range.to() > range.from();
    }

    Slice withPast(SplitHistory other) {
        return new Slice(range, other, rank, activity, firstNew);
    }
}

package io.akkord.legacy.stream;

import io.akkord.api.Operation3;
import io.akkord.api.internal.StreamFigures;
import io.akkord.stream.internal.source.RewindPoints;
import io.akkord.stream.internal.source.SplitHistory;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Where a stream stands behind a batch. Times are milliseconds since 1970.
 *
 * @param batches so far, and so the number of the next one
 * @param millis when the last one was planned
 * @param watermark no record before it counts any more in a window
 * @param closed all results before it were given
 * @param forgotten the latest time of a record in the splits that are known no more
 * @param splits by {@link Batch.Slice#key}
 */
public record Progress(
        Incarnation life,
        long batches,
        long millis,
        long read,
        long watermark,
        long closed,
        long forgotten,
        Map<String, Split> splits) {

    /** In place of a time that there is not yet. Lateness can be taken from it. */
    public static final long NO_TIME = Long.MIN_VALUE / 2;

    /** A file that comes back later than this is read anew. */
    private static final long MISSED_MILLIS = Duration.ofDays(1).toMillis();

    /**
     * @param last its latest slice, with the past behind that
     * @param activeMillis when it last had records, or was first seen
     * @param missingMillis since when it is not there; 0 while it is
     */
    public record Split(Batch.Slice last, RewindPoints marks, long activeMillis, long missingMillis) {

        long lag() {
            return last.range().end() - last.range().to();
        }

        private boolean isForgottenAt(long millis) {
            return missingMillis > 0 && millis - missingMillis > MISSED_MILLIS;
        }
    }

    /** What a reader has seen: how many records, and what each split has had with them. */
    public record Seen(long records, Map<String, SplitHistory> splits) {}

    public boolean hasEnded() {
        return closed == Long.MAX_VALUE;
    }

    /** Of the round that has led from one to the other. */
    public static StreamFigures figures(Progress before, Progress after, Tally tally) {
        return new StreamFigures(
                after.read,
                tally.written(),
                tally.late(),
                tally.poison(),
                (after.read - before.read) * 1e3 / Math.max(1, after.millis - before.millis),
                after.lag(),
                Optional.of(after.watermark).filter(time -> time > NO_TIME).map(Instant::ofEpochMilli),
                Optional.of(Instant.ofEpochMilli(after.millis)),
                after.state());
    }

    /** No round follows by itself one that has only rewound it. */
    private StreamFigures.State state() {
        if (hasEnded()) {
            return StreamFigures.State.ENDED;
        }
        return batches == 0 ? StreamFigures.State.PAUSED : StreamFigures.State.RUNNING;
    }

    /** In the units of the sources. */
    public long lag() {
        return splits.values().stream().mapToLong(Split::lag).sum();
    }

    /** The fold that moves a stream on. */
    public record Advance(long latenessMillis, long idleMillis)
            implements Operation3<Progress, Batch, List<Seen>, Progress> {

        @Override
        public Progress apply(Progress before, Batch batch, List<Seen> seen) {
            Map<String, Split> splits = splitsAfter(before, batch, seen);
            long forgotten = splits.values().stream()
                    .filter(split -> split.isForgottenAt(batch.millis()))
                    .mapToLong(split -> split.last().latest())
                    .reduce(before.forgotten, Math::max);
            splits.values().removeIf(split -> split.isForgottenAt(batch.millis()));
            return new Progress(
                    before.life,
                    batch.number() + 1,
                    batch.millis(),
                    before.read + seen.stream().mapToLong(Seen::records).sum(),
                    Math.max(
                            Math.max(before.watermark, batch.watermark()),
                            reached(splits.values(), batch.millis()) - latenessMillis),
                    Math.max(before.closed, batch.closes()),
                    forgotten,
                    splits);
        }

        private static Map<String, Split> splitsAfter(Progress before, Batch batch, List<Seen> seen) {
            Map<String, SplitHistory> read = new HashMap<>();
            seen.forEach(each -> read.putAll(each.splits()));
            Map<String, Split> splits = new TreeMap<>(before.splits);
            for (Batch.Slice slice : batch.slices()) {
                Split known = splits.get(slice.key());
                boolean isActive = slice.range().to() > slice.range().from();
                Batch.Slice last =
                        new Batch.Slice(slice.source(), slice.range(), read.getOrDefault(slice.key(), slice.past()));
                RewindPoints marks = (known == null ? RewindPoints.NONE : known.marks())
                        .with(new RewindPoints.Mark(slice.range().from(), slice.past()));
                splits.put(
                        slice.key(),
                        new Split(last, marks, known == null || isActive ? batch.millis() : known.activeMillis(), 0));
            }
            batch.missing()
                    .forEach(key -> splits.computeIfPresent(
                            key,
                            (same, split) ->
                                    new Split(split.last(), split.marks(), split.activeMillis(), batch.millis())));
            return splits;
        }

        /** The time to which all splits have come from which more is expected; if there are none, that of the foremost. */
        private long reached(Collection<Split> splits, long nowMillis) {
            return splits.stream()
                    .filter(split -> split.lag() > 0 || nowMillis - split.activeMillis() < idleMillis)
                    .mapToLong(split -> split.last().latest())
                    .min()
                    .orElseGet(() -> splits.stream()
                            .mapToLong(split -> split.last().latest())
                            .max()
                            .orElse(NO_TIME));
        }
    }
}

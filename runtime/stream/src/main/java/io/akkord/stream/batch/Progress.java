package io.akkord.stream.batch;

import io.akkord.api.Operation3;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Where a stream stands behind a batch. Times are milliseconds since 1970.
 *
 * @param life tells the stream from earlier ones of its name
 * @param shape of its program
 * @param batches so far, and so the number of the next one
 * @param watermark no record before it counts any more in a window
 * @param splits by {@link Batch.Slice#key}
 */
public record Progress(
        String life,
        String shape,
        long batches,
        long read,
        long watermark,
        boolean hasEnded,
        Map<String, Split> splits) {

    /** In place of a time that there is not yet. Lateness can be taken from it. */
    public static final long NO_TIME = Long.MIN_VALUE / 2;

    /** A file that comes back later than this is read anew. */
    private static final long MISSED_MILLIS = Duration.ofDays(1).toMillis();

    /**
     * @param last its latest slice, with the event time behind that
     * @param activeMillis when it last had records, or was first seen
     * @param missingMillis since when it is not there; 0 while it is
     */
    public record Split(Batch.Slice last, long activeMillis, long missingMillis) {

        long lag() {
            return last.range().end() - last.range().to();
        }
    }

    /** What a reader has seen: how many records, and the latest event time by split. */
    public record Seen(long records, Map<String, Long> latest) {}

    public static Progress origin(String life, String shape) {
        return new Progress(life, shape, 0, 0, NO_TIME, false, Map.of());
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
            return new Progress(
                    before.life,
                    before.shape,
                    batch.number() + 1,
                    before.read + seen.stream().mapToLong(Seen::records).sum(),
                    Math.max(
                            Math.max(before.watermark, batch.watermark()),
                            reached(splits.values(), batch.millis()) - latenessMillis),
                    batch.isLast(),
                    splits);
        }

        private static Map<String, Split> splitsAfter(Progress before, Batch batch, List<Seen> seen) {
            Map<String, Long> latest = new HashMap<>();
            seen.forEach(each -> latest.putAll(each.latest()));
            Map<String, Split> splits = new TreeMap<>(before.splits);
            for (Batch.Slice slice : batch.slices()) {
                Split known = splits.get(slice.key());
                boolean isActive = slice.range().to() > slice.range().from();
                Batch.Slice last = new Batch.Slice(
                        slice.source(), slice.range(), latest.getOrDefault(slice.key(), slice.latest()));
                splits.put(
                        slice.key(),
                        new Split(last, known == null || isActive ? batch.millis() : known.activeMillis(), 0));
            }
            batch.missing()
                    .forEach(key -> splits.computeIfPresent(
                            key, (same, split) -> new Split(split.last(), split.activeMillis(), batch.millis())));
            splits.values()
                    .removeIf(split ->
                            split.missingMillis() > 0 && batch.millis() - split.missingMillis() > MISSED_MILLIS);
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

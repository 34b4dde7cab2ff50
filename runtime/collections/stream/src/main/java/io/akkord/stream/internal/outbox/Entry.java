package io.akkord.stream.internal.outbox;

import io.akkord.stream.internal.source.BatchPlan;
import io.akkord.stream.internal.store.StateFolder;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What one sink gets of a batch, or of several batches that were combined for it. The entry is cut into pieces of at most
 * {@code maxRecords}, and each piece is one call of the sink.
 *
 * @param first a number that the sink cannot have before this entry
 * @param batch the number of its last batch
 * @param millis when the batch was planned
 * @param followsRestart see {@link BatchPlan#firstUnwritten}
 * @param input how much the batch has read, in the units of the offsets
 * @param read the same in records
 */
public record Entry(
        long first,
        long batch,
        long millis,
        Optional<Instant> watermark,
        boolean isLast,
        boolean followsRestart,
        long input,
        long read,
        List<Segment> segments,
        int maxRecords,
        Status status) {

    /** How an entry waits. */
    public enum Status {
        /** It will be combined with later batches, so the sink cannot have seen it. */
        OPEN,
        CLOSED,

        /** It is closed, and was computed before the stream was last started, perhaps by another program. */
        INHERITED
    }

    /** Combines consecutive entries. */
    static Entry closing(List<Entry> open, int maxRecords) {
        Entry last = open.getLast();
        return new Entry(
                open.getFirst().first,
                last.batch,
                last.millis,
                last.watermark,
                last.isLast,
                open.stream().anyMatch(Entry::followsRestart),
                open.stream().mapToLong(Entry::input).sum(),
                open.stream()
                        .mapToLong(entry -> entry.isEmpty() ? 0 : entry.read)
                        .sum(),
                open.stream().flatMap(entry -> entry.segments.stream()).toList(),
                maxRecords,
                Status.CLOSED);
    }

    boolean isOpen() {
        return status == Status.OPEN;
    }

    boolean isEmpty() {
        return segments.isEmpty();
    }

    int records() {
        return segments.stream().mapToInt(Segment::records).sum();
    }

    long bytes() {
        return segments.stream().mapToLong(Segment::length).sum();
    }

    /** An empty entry has one piece too, because a stateful sink is called for it. */
    int pieces() {
        return isEmpty() ? 1 : (records() - 1) / maxRecords + 1;
    }

    /** The earliest batch whose files it needs. */
    long firstBatch() {
        return segments.stream()
                .filter(segment -> !segment.isInline())
                .mapToLong(segment -> StateFolder.batchOf(segment.file()))
                .reduce(batch, Math::min);
    }

    Entry inherited(int limit) {
        return new Entry(
                first,
                batch,
                millis,
                watermark,
                isLast,
                followsRestart,
                input,
                read,
                segments,
                limit,
                Status.INHERITED);
    }

    Entry withSegments(List<Segment> others) {
        return new Entry(
                first, batch, millis, watermark, isLast, followsRestart, input, read, others, maxRecords, status);
    }
}

package io.akkord.stream.kafka;

import io.akkord.stream.connect.Range;
import io.akkord.stream.connect.SourceRecord;
import java.time.Instant;
import java.util.List;

/**
 * What the journal keeps about a range besides its offsets.
 *
 * @param topicId is empty if it is unknown
 * @param epoch the leader epoch in which the range was planned, or -1
 * @param awaited the offset that a stream must reach before it ends for good, or 0
 * @param isNext whether other partitions have filled the batch, so that this one goes first in the next
 */
record RangeMemo(String topicId, int epoch, long awaited, Content content, boolean isNext) {

    /** The memo of a split whose offsets are no longer valid. */
    static final String CLOSED = "closed";

    static final RangeMemo UNKNOWN = new RangeMemo("", -1, 0, new Content(0, 0, 0), false);

    /** Identifies the records of the last range that was not empty. Its offsets before {@code from} were reported as lost. */
    record Content(long from, long to, int checksum) {

        static Content of(long from, long to, List<SourceRecord> records) {
            int checksum = 1;
            for (SourceRecord record : records) {
                checksum = 31 * checksum + Long.hashCode(record.offset());
                checksum = 31 * checksum
                        + Long.hashCode(record.timestamp().orElse(Instant.EPOCH).toEpochMilli());
                checksum = 31 * checksum + Fetcher.size(record);
            }
            return new Content(from, to, checksum);
        }
    }

    static RangeMemo of(Range range) {
        String[] parts = range.memo().split(" ");
        return parts.length == 1
                ? UNKNOWN
                : new RangeMemo(
                        parts[0],
                        Integer.parseInt(parts[1]),
                        Long.parseLong(parts[2]),
                        new Content(Long.parseLong(parts[3]), Long.parseLong(parts[4]), Integer.parseInt(parts[5])),
                        parts.length > 6);
    }

    boolean isOfOtherTopic(String id) {
        return !topicId.isEmpty() && !id.isEmpty() && !topicId.equals(id);
    }

    @Override
    public String toString() {
        return topicId + " " + epoch + " " + awaited + " " + content.from + " " + content.to + " " + content.checksum
                + (isNext ? " next" : "");
    }
}

package io.akkord.stream.kafka;

import io.akkord.stream.internal.sink.LostBatchesException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What the journal keeps about the last batch that had records.
 *
 * @param time when that batch was planned
 * @param ends for each partition, an offset that separates that batch and all earlier ones from the next
 */
record SinkMemo(String topicId, Instant time, List<Long> ends) {

    static SinkMemo of(String topicId, Instant time, Map<Integer, Long> ends) {
        int lastPartition = ends.keySet().stream().reduce(0, Math::max);
        return new SinkMemo(
                topicId,
                time,
                IntStream.rangeClosed(0, lastPartition)
                        .mapToObj(each -> ends.getOrDefault(each, 0L))
                        .toList());
    }

    static Optional<SinkMemo> parse(String memo) {
        String[] parts = memo.split(" ");
        return memo.isEmpty()
                ? Optional.empty()
                : Optional.of(new SinkMemo(
                        parts[0],
                        Instant.ofEpochMilli(Long.parseLong(parts[1])),
                        Stream.of(parts).skip(2).map(Long::valueOf).toList()));
    }

    long end(String presentTopicId, int partition) {
        return topicId.equals(presentTopicId) && partition < ends.size() ? ends.get(partition) : 0;
    }

    /** Throws if a partition has been truncated since. The counter cannot show that, because it is in another topic. */
    void requireKept(String presentTopicId, Map<Integer, Long> presentEnds) {
        presentEnds.forEach((partition, present) -> {
            // The last offset is that of a commit marker, which the brokers write a little later.
            long written = end(presentTopicId, partition) - 1;
            if (present < written) {
                throw new LostBatchesException("partition " + partition + " had reached the offset " + written
                        + ", but now ends at " + present);
            }
        });
    }

    @Override
    public String toString() {
        return topicId + " " + time.toEpochMilli()
                + ends.stream().map(end -> " " + end).collect(Collectors.joining());
    }
}

package io.akkord.stream.kafka;

import io.akkord.stream.internal.sink.LostBatchesException;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * What the journal keeps about the last batch that had records.
 *
 * @param time when that batch was planned
 * @param ends for each partition, an offset that separates that batch and all earlier ones from the next
 * @param epochs the leader epoch in which each partition had its end, if that is known
 */
record SinkMemo(String topicId, Instant time, List<Long> ends, Map<Integer, Integer> epochs) {

    private static final String EPOCH = "@";

    static SinkMemo of(String topicId, Instant time, Map<Integer, Long> ends) {
        int lastPartition = ends.keySet().stream().reduce(0, Math::max);
        return new SinkMemo(
                topicId,
                time,
                IntStream.rangeClosed(0, lastPartition)
                        .mapToObj(each -> ends.getOrDefault(each, 0L))
                        .toList(),
                Map.of());
    }

    static Optional<SinkMemo> parse(String memo) {
        if (memo.isEmpty()) {
            return Optional.empty();
        }
        String[] parts = memo.split(" ");
        List<Long> ends = new ArrayList<>();
        Map<Integer, Integer> epochs = new HashMap<>();
        for (int partition = 0; partition < parts.length - 2; partition++) {
            String[] numbers = parts[partition + 2].split(EPOCH);
            ends.add(Long.valueOf(numbers[0]));
            if (numbers.length > 1) {
                epochs.put(partition, Integer.valueOf(numbers[1]));
            }
        }
        return Optional.of(new SinkMemo(parts[0], Instant.ofEpochMilli(Long.parseLong(parts[1])), ends, epochs));
    }

    List<Integer> partitions() {
        return IntStream.range(0, ends.size()).boxed().toList();
    }

    SinkMemo inEpochsOf(TopicAdmin.Offsets present) {
        return new SinkMemo(
                topicId, time, ends, partitions().stream().collect(Collectors.toMap(each -> each, present::epoch)));
    }

    SinkMemo withoutEpochs() {
        return new SinkMemo(topicId, time, ends, Map.of());
    }

    long end(String presentTopicId, int partition) {
        return topicId.equals(presentTopicId) && partition < ends.size() ? ends.get(partition) : 0;
    }

    /**
     * Throws if a partition has been truncated since, even if other producers have filled the gap. The counter cannot show that,
     * because it is in another topic.
     */
    void requireKept(TopicAdmin admin, String presentTopicId, TopicAdmin.Offsets present) throws IOException {
        for (int partition : present.partitions()) {
            // The last offset is that of a commit marker, which the brokers write a little later.
            long written = end(presentTopicId, partition) - 1;
            long intact = admin.intactEnd(
                    new TopicAdmin.Mark(topicId, partition, written, epochs.getOrDefault(partition, -1)), present);
            if (intact < written) {
                throw new LostBatchesException("partition " + partition + " had reached the offset " + written
                        + ", but was truncated at offset " + intact);
            }
        }
    }

    @Override
    public String toString() {
        return topicId + " " + time.toEpochMilli()
                + partitions().stream()
                        .map(each -> " " + ends.get(each) + (epochs.containsKey(each) ? EPOCH + epochs.get(each) : ""))
                        .collect(Collectors.joining());
    }
}

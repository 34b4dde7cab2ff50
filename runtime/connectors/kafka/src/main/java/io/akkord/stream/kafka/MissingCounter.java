package io.akkord.stream.kafka;

import io.akkord.stream.connect.SourceRecord;
import io.akkord.stream.connect.StatefulSink;
import io.akkord.stream.internal.client.SettingsFile;
import io.akkord.stream.value.StreamException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * Decides how much of a batch was written when Kafka has no counter for the stream. The stream may be new, or its counter may have
 * expired or been deleted. A recent batch was not written, because its counter could not have expired yet. For any other batch,
 * the records that the topic has received since the previous batch decide.
 */
record MissingCounter(TopicAdmin admin, TopicAdmin.Description topic, OutgoingBatch<?> batch) {

    /** This applies if the brokers do not reveal their setting, which is a week by default. */
    private static final Duration ASSUMED_RETENTION = Duration.ofHours(1);

    private static final Duration CLOCK_SKEW = Duration.ofMinutes(1);

    /** No real stream has planned a batch before this time. Such a batch is from the virtual clock of a test, and has no age. */
    private static final Instant FIRST_REAL_TIME = Instant.parse("2026-01-01T00:00:00Z");

    /**
     * Returns how many records at the start of the batch were written.
     *
     * @throws StreamException if that cannot be known
     */
    int written(TopicAdmin.Offsets ends) throws IOException {
        StatefulSink.Context context = batch.context();
        Optional<SinkMemo> previous = SinkMemo.parse(context.memo());
        // Half of the retention is left for differences between clocks.
        Instant recent = Instant.now()
                .minus(admin.offsetsRetention().orElse(ASSUMED_RETENTION).dividedBy(2));
        boolean wasDeleted = previous.filter(
                        memo -> memo.topicId().equals(topic.id()) && memo.time().isAfter(recent))
                .isPresent();
        if ((context.time().isAfter(recent) && !wasDeleted) || context.time().isBefore(FIRST_REAL_TIME)) {
            return 0;
        }
        OptionalInt chosen = chosen(admin.brokers(), batch);
        if (chosen.isPresent()) {
            return chosen.getAsInt();
        }
        batch.encode(0, record -> {});
        List<Long> starts = previous.isPresent()
                ? topic.partitions().stream()
                        .map(each -> previous.get().end(topic.id(), each))
                        .toList()
                : startsByTime(ends);
        int found = Fetcher.use(admin, topic.id(), 1, fetcher -> countInTopic(fetcher, starts, ends));
        // Compaction can make a complete batch look like its first part.
        require(found == 0 || found == batch.size() || (batch.isStored() && !admin.mayBeCompacted()));
        return found;
    }

    /** If no older record is left in a partition, the batch may have been among all that were deleted. */
    private List<Long> startsByTime(TopicAdmin.Offsets ends) throws IOException {
        TopicAdmin.Offsets found = admin.at(batch.earliestTimestamp().minus(CLOCK_SKEW), topic.partitions());
        TopicAdmin.Offsets earliest = admin.earliest(topic.partitions());
        return topic.partitions().stream()
                .map(each -> {
                    long start = found.of(each) < 0 ? ends.of(each) : found.of(each);
                    return start > earliest.of(each) ? start : 0;
                })
                .toList();
    }

    /** Returns the number of records between the offsets, which must be exactly the first records of the batch. */
    private int countInTopic(Fetcher fetcher, List<Long> starts, TopicAdmin.Offsets ends) {
        // Each record that is found cancels one of the batch, and their order differs between partitions.
        Map<Object, Integer> surplus = new HashMap<>();
        long earliest = batch.earliestTimestamp().toEpochMilli();
        int found = 0;
        for (int partition : topic.partitions()) {
            for (long position = starts.get(partition); position < ends.of(partition); ) {
                Fetcher.Cursor some = fetcher.fetchSome(partition, position, ends.of(partition));
                require(some.deleted == 0);
                for (SourceRecord record : some.records) {
                    require(found < batch.size()
                            && record.timestamp().orElse(Instant.EPOCH).toEpochMilli() >= earliest);
                    TopicRecord expected = batch.get(found++);
                    surplus.merge(content(record.key(), record.value()), 1, Integer::sum);
                    surplus.merge(content(expected.key(), expected.value()), -1, Integer::sum);
                }
                position = some.position;
            }
        }
        require(surplus.values().stream().allMatch(count -> count == 0));
        return found;
    }

    private static Object content(byte @Nullable [] key, byte @Nullable [] value) {
        return List.of(
                Optional.ofNullable(key).map(ByteBuffer::wrap),
                Optional.ofNullable(value).map(ByteBuffer::wrap));
    }

    private void require(boolean isConclusive) {
        if (!isConclusive) {
            throw unknown(
                    admin.topic(),
                    batch,
                    "The offset of the group akkord-" + batch.context().batch().series()
                            + " has expired or was deleted, and the topic has received other records or deleted some since");
        }
    }

    /** Returns the number of written records that an operator has given, or else asks for it. */
    static int decided(Brokers brokers, String topic, OutgoingBatch<?> batch, String doubt) throws IOException {
        return chosen(brokers, batch).orElseThrow(() -> unknown(topic, batch, doubt));
    }

    private static OptionalInt chosen(Brokers brokers, OutgoingBatch<?> batch) throws IOException {
        String choice = SettingsFile.read(brokers.settingsFile())
                .getProperty(setting(batch), "")
                .strip();
        return switch (choice) {
            case "skip" -> OptionalInt.of(batch.size());
            case "write" -> OptionalInt.of(0);
            default ->
                choice.matches("\\d{1,9}") && Integer.parseInt(choice) <= batch.size()
                        ? OptionalInt.of(Integer.parseInt(choice))
                        : OptionalInt.empty();
        };
    }

    private static StreamException unknown(String topic, OutgoingBatch<?> batch, String doubt) {
        String setting = setting(batch);
        return new StreamException(
                "It is unknown whether the batch of " + batch.context().time() + " with " + batch.size()
                        + " records was written to the topic " + topic + ". " + doubt + ". Add " + setting
                        + "=skip to the file of the sink's withSettings if the batch has arrived, " + setting
                        + "=write if it has not, or " + setting
                        + "=N if only its first N records have, and start the stream again");
    }

    private static String setting(OutgoingBatch<?> batch) {
        return "akkord.batch." + batch.context().batch().token();
    }
}

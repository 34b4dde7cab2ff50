package io.akkord.stream.kafka;

import io.akkord.stream.connect.SourceRecord;
import io.akkord.stream.internal.client.Clients;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.LogTruncationException;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.Deserializer;
import org.jspecify.annotations.Nullable;

/** Fetches the committed records of a topic between given offsets, with bounded memory. For one thread. */
final class Fetcher implements AutoCloseable {

    private static final Duration POLL = Duration.ofMillis(100);
    private static final int POLL_BYTES = 16 << 20;

    /** The part of a partition that is to be fetched, and what was fetched of it. */
    static final class Cursor {
        final int partition;
        final List<SourceRecord> records = new ArrayList<>();
        long position;
        long limit;
        long bytes;

        /** The number of offsets that Kafka had deleted at the start. */
        long deleted;

        Cursor(int partition, long from, long limit) {
            this.partition = partition;
            this.position = from;
            this.limit = limit;
        }
    }

    private final String topic;
    private final KafkaConsumer<byte[], byte[]> consumer;
    private long polledBytes;

    private Fetcher(Brokers brokers, String topic, int partitionBytes) throws IOException {
        this.topic = topic;
        // Compressed records can grow a thousandfold. Values beyond the limit of a poll are dropped and fetched again.
        Deserializer<byte[]> values = (name, value) -> {
            polledBytes += value.length;
            return polledBytes - value.length < POLL_BYTES ? value : null;
        };
        this.consumer = brokers.client(
                Map.of(
                        "max.partition.fetch.bytes",
                        Integer.toString(partitionBytes),
                        "fetch.max.bytes",
                        Integer.toString(POLL_BYTES),
                        "receive.buffer.bytes",
                        "-1"),
                Map.of(
                        "isolation.level",
                        "read_committed",
                        "enable.auto.commit",
                        "false",
                        "auto.offset.reset",
                        "none",
                        "allow.auto.create.topics",
                        "false",
                        // The consumer fetches ahead, and a fetch that waits at the broker delays the next one.
                        "fetch.max.wait.ms",
                        "1",
                        "max.poll.records",
                        "1000"),
                settings -> new KafkaConsumer<>(settings, new ByteArrayDeserializer(), values));
    }

    /**
     * Lends a fetcher.
     *
     * @param topicId keeps what was fetched ahead from being taken for the records of a recreated topic
     * @param partitions how many may be fetched together. Each gets a smaller fetch then, since its surplus is discarded
     */
    static <T, E extends Exception> T use(
            TopicAdmin admin, String topicId, int partitions, Clients.Use<Fetcher, T, E> use) throws E, IOException {
        int bytes = (4 << 20) / Math.clamp(partitions, 4, 128);
        return Clients.use(
                List.of(admin.brokers(), admin.topic(), topicId, bytes),
                () -> new Fetcher(admin.brokers(), admin.topic(), bytes),
                use);
    }

    /** Advances each cursor to its limit, or until it has its share of the bytes. */
    List<Cursor> fetch(List<Cursor> cursors, long bytes, Duration patience) {
        Map<TopicPartition, Cursor> open = new HashMap<>();
        cursors.forEach(cursor -> open.put(new TopicPartition(topic, cursor.partition), cursor));
        consumer.assign(open.keySet());
        consumer.resume(open.keySet());
        open.forEach((partition, cursor) -> consumer.seek(partition, cursor.position));
        long share = Math.max(1, bytes / cursors.size());
        long left = bytes;
        for (long moved = System.nanoTime(); !open.isEmpty() && left > 0; ) {
            ConsumerRecords<byte[], byte[]> polled = poll(open);
            for (TopicPartition partition : List.copyOf(open.keySet())) {
                Cursor cursor = Objects.requireNonNull(open.get(partition));
                long before = cursor.position;
                left -= take(partition, polled.records(partition), cursor, Math.min(left, share - cursor.bytes));
                if (cursor.position > before) {
                    moved = System.nanoTime();
                }
                if (cursor.position >= cursor.limit || cursor.bytes >= share) {
                    consumer.pause(List.of(partition));
                    open.remove(partition);
                }
            }
            if (!open.isEmpty() && System.nanoTime() - moved > patience.toNanos()) {
                throw new TimeoutException("no records arrive from " + open.keySet());
            }
        }
        return cursors;
    }

    private ConsumerRecords<byte[], byte[]> poll(Map<TopicPartition, Cursor> open) {
        polledBytes = 0;
        try {
            return consumer.poll(POLL);
        } catch (OffsetOutOfRangeException e) {
            consumer.beginningOffsets(e.partitions()).forEach((partition, earliest) -> {
                Cursor cursor = open.get(partition);
                if (cursor == null || earliest <= cursor.position || !cursor.records.isEmpty()) {
                    throw e;
                }
                cursor.deleted += earliest - cursor.position;
                cursor.position = earliest;
                cursor.limit = Math.max(cursor.limit, earliest);
                consumer.seek(partition, earliest);
            });
            return ConsumerRecords.empty();
        }
    }

    /** Returns the number of bytes that it has added to the cursor. */
    private long take(TopicPartition partition, List<ConsumerRecord<byte[], byte[]>> polled, Cursor cursor, long room) {
        String split = polled.isEmpty() ? "" : partition.toString();
        long taken = 0;
        for (ConsumerRecord<byte[], byte[]> each : polled) {
            boolean isDropped = each.value() == null && each.serializedValueSize() >= 0;
            if (each.offset() >= cursor.limit || taken >= room || isDropped) {
                consumer.seek(partition, each.offset());
                break;
            }
            SourceRecord record = convert(split, each);
            cursor.records.add(record);
            taken += size(record);
        }
        cursor.position = Math.min(cursor.limit, consumer.position(partition));
        cursor.bytes += taken;
        return taken;
    }

    private static SourceRecord convert(String split, ConsumerRecord<byte[], byte[]> record) {
        Header[] headers = record.headers().toArray();
        return new SourceRecord(
                split,
                record.offset(),
                record.key(),
                record.value(),
                headers.length == 0
                        ? List.of()
                        : Stream.of(headers)
                                .map(each -> new SourceRecord.Header(each.key(), each.value()))
                                .toList(),
                record.timestamp() < 0 ? Optional.empty() : Optional.of(Instant.ofEpochMilli(record.timestamp())));
    }

    static int size(SourceRecord record) {
        return size(record.key(), record.value(), record.headers());
    }

    static int size(byte @Nullable [] key, byte @Nullable [] value, List<SourceRecord.Header> headers) {
        int size = length(key) + length(value);
        for (SourceRecord.Header header : headers) {
            size += header.name().length() + length(header.value());
        }
        return size;
    }

    private static int length(byte @Nullable [] bytes) {
        return bytes == null ? 0 : bytes.length;
    }

    /** Fetches the first records of a stretch that may be too large for the memory. */
    Cursor fetchSome(int partition, long from, long to) {
        Cursor cursor = new Cursor(partition, from, Math.min(to, from + 100_000));
        fetch(List.of(cursor), POLL_BYTES, Brokers.PATIENCE);
        return cursor;
    }

    /** Returns the offset, or the lower one at which a later leader has truncated the log that the epoch had. */
    long validate(int number, long offset, int epoch) {
        TopicPartition partition = new TopicPartition(topic, number);
        consumer.assign(List.of(partition));
        // The consumer only validates a position if it knows the leader.
        consumer.endOffsets(List.of(partition));
        consumer.seek(partition, new OffsetAndMetadata(offset, Optional.of(epoch), ""));
        try {
            return consumer.position(partition);
        } catch (LogTruncationException e) {
            OffsetAndMetadata divergent = e.divergentOffsets().get(partition);
            return divergent == null ? 0 : divergent.offset();
        } finally {
            consumer.unsubscribe();
        }
    }

    @Override
    public void close() {
        consumer.close();
    }
}

package io.akkord.stream.kafka;

import io.akkord.api.Operation1;
import io.akkord.api.Portable;
import io.akkord.storage.Storage;
import io.akkord.stream.connect.Range;
import io.akkord.stream.connect.Sink;
import io.akkord.stream.connect.Source;
import io.akkord.stream.value.StreamException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/**
 * A topic of Kafka. As a source its records are the values of all partitions, from the oldest on. It joins no group: the journal has the offsets.
 *
 * @param batchRecords of all partitions in one batch, at most
 */
public record Topic(Brokers brokers, String topic, int batchRecords) implements Source {

    private static final Duration POLL = Duration.ofMillis(100);

    public Topic {
        if (batchRecords < 1) {
            throw new IllegalArgumentException("a batch has " + batchRecords + " records; give at least 1");
        }
    }

    /** @param servers as {@code host:9092}; the workers have to allow {@code kafka:} and these */
    public static Topic of(String servers, String topic) {
        return new Topic(new Brokers(servers, Optional.empty()), topic, 100_000);
    }

    /** @param file of the workers, with properties for Kafka's clients, as for TLS and SASL */
    public Topic withSettings(String file) {
        return new Topic(new Brokers(brokers.servers(), Optional.of(Storage.absolute(file))), topic, batchRecords);
    }

    public Topic withBatchRecords(int records) {
        return new Topic(brokers, topic, records);
    }

    /** Writes records as JSON, each batch in a transaction; readers need {@code isolation.level=read_committed}. */
    public <T> Sink<T> json(Operation1<? super T, String> key) {
        return new TopicSink<>(brokers, topic, Portable.of(key));
    }

    /** Brokers may be given other addresses. */
    @Override
    public String name() {
        return "topic " + topic;
    }

    @Override
    public String describe(Range range) {
        return topic + "-" + range.split();
    }

    private <T, E extends Exception> T ask(Clients.Use<KafkaConsumer<byte[], byte[]>, T, E> question)
            throws E, IOException {
        try {
            return Clients.use(brokers, () -> brokers.consumer(Optional.empty()), question);
        } catch (KafkaException e) {
            throw brokers.trouble(e);
        }
    }

    @Override
    public List<Range> survey(Map<String, Range> last, boolean isFinal) throws IOException {
        return this.<List<Range>, IOException>ask(consumer -> {
            consumer.unsubscribe();
            List<TopicPartition> partitions = consumer.partitionsFor(topic).stream()
                    .map(each -> new TopicPartition(topic, each.partition()))
                    .sorted(Comparator.comparingInt(TopicPartition::partition))
                    .toList();
            if (partitions.isEmpty()) {
                throw new IOException("Kafka at " + brokers.servers() + " has no topic " + topic + "; make it");
            }
            Map<TopicPartition, Long> oldest = consumer.beginningOffsets(partitions.stream()
                    .filter(each -> !last.containsKey(split(each)))
                    .toList());
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
            long share = Math.max(1, batchRecords / partitions.size());
            List<Range> ranges = new ArrayList<>();
            for (TopicPartition each : partitions) {
                Range before = last.get(split(each));
                long from = before == null ? Objects.requireNonNull(oldest.get(each)) : before.to();
                long end = Objects.requireNonNull(ends.get(each));
                if (end < from) {
                    throw new IOException(each + " ends at offset " + end + ", and was read up to " + from
                            + "; if it was made anew or has lost records, delete the stream and start it anew");
                }
                ranges.add(new Range(split(each), from, Math.min(end, from + share), end, ""));
            }
            return ranges;
        });
    }

    private static String split(TopicPartition partition) {
        return Integer.toString(partition.partition());
    }

    @Override
    public void read(Range range, Receiver each) throws Exception {
        TopicPartition partition = new TopicPartition(topic, Integer.parseInt(range.split()));
        this.<Boolean, Exception>ask(consumer -> {
            consumer.assign(List.of(partition));
            consumer.seek(partition, range.from());
            long position = range.from();
            for (long moved = System.nanoTime(); position < range.to(); ) {
                for (ConsumerRecord<byte[], byte[]> record : poll(consumer, range)) {
                    if (record.offset() < range.to()) {
                        each.accept(record.offset(), record.value());
                    }
                }
                if (consumer.position(partition) > position) {
                    position = consumer.position(partition);
                    moved = System.nanoTime();
                } else if (System.nanoTime() - moved > Brokers.PATIENCE.toNanos()) {
                    throw new IOException("Kafka at " + brokers.servers() + " gives nothing of " + partition);
                }
            }
            return true;
        });
    }

    private Iterable<ConsumerRecord<byte[], byte[]>> poll(KafkaConsumer<byte[], byte[]> consumer, Range range) {
        try {
            return consumer.poll(POLL);
        } catch (OffsetOutOfRangeException e) {
            throw new StreamException(
                    "Kafka has deleted records of " + describe(range) + " from offset " + range.from()
                            + " on, which are still needed; keep them longer, delete the stream and start it anew",
                    e);
        }
    }
}

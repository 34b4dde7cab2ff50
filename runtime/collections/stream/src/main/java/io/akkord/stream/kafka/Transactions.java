package io.akkord.stream.kafka;

import io.akkord.api.internal.Surroundings;
import io.akkord.stream.connect.StatefulSink;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;

/**
 * Writes each batch in a transaction that also advances a counter, which is an offset of a group without members. All writers of a
 * stream have the same transactional id, so each fences the earlier ones. A writer that can still commit therefore knows the counter
 * without asking. For one thread.
 */
final class Transactions implements AutoCloseable {

    /** The time for all brokers to learn of a topic that was just created. */
    private static final Duration CREATION = Duration.ofSeconds(2);

    private final Brokers brokers;
    private final String id;
    private final TopicPartition counter;
    private final KafkaProducer<byte[], byte[]> producer;
    private final Map<Integer, Long> ends = new ConcurrentHashMap<>();
    private @Nullable ConsumerGroupMetadata group;
    private String topicId = "";
    private long firstUnwritten;

    /** Why a record was refused. The producer itself may only report what followed from that. */
    private volatile @Nullable KafkaException refusal;

    Transactions(Brokers brokers, String topic, String id) throws IOException {
        this.brokers = brokers;
        this.id = id;
        this.counter = new TopicPartition(topic, 0);
        this.producer = brokers.client(
                // A transaction has to retry while the brokers are still completing the previous one.
                Map.of("batch.size", "65536", "retry.backoff.ms", "10"),
                Map.of("transactional.id", id, "enable.idempotence", "true", "acks", "all"),
                settings -> new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer()));
    }

    /** Whether the memo before a new batch is from another writer, which has then fenced this one. */
    boolean isOvertaken(StatefulSink.Context context) {
        return context.batch().number() >= firstUnwritten
                && SinkMemo.parse(context.memo())
                        .filter(last -> !last.equals(memo(last.time())))
                        .isPresent();
    }

    SinkMemo write(StatefulSink.Context context, List<TopicRecord> records) throws IOException, InterruptedException {
        if (group == null) {
            group = TopicAdmin.use(brokers, counter.topic(), admin -> begin(admin, context, records));
        }
        long number = context.batch().number();
        if (number >= firstUnwritten) {
            commit(records, number + 1, group);
            firstUnwritten = number + 1;
        }
        return memo(context.time());
    }

    private SinkMemo memo(Instant time) {
        int lastPartition = ends.keySet().stream().reduce(0, Math::max);
        return new SinkMemo(
                topicId,
                time,
                IntStream.rangeClosed(0, lastPartition)
                        .mapToObj(each -> ends.getOrDefault(each, 0L))
                        .toList());
    }

    private void commit(List<TopicRecord> records, long count, ConsumerGroupMetadata owner) {
        producer.beginTransaction();
        try {
            records.forEach(this::send);
            producer.sendOffsetsToTransaction(Map.of(counter, new OffsetAndMetadata(count)), owner);
            producer.commitTransaction();
        } catch (RuntimeException e) {
            abort();
            throw refusal == null ? e : refusal;
        }
    }

    /** A transaction that is left open blocks the readers of the topic until it times out. */
    private void abort() {
        try {
            producer.abortTransaction();
        } catch (KafkaException | IllegalStateException e) {
            // The next writer settles the transaction.
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The commit fails if a send has failed.
    private void send(TopicRecord record) {
        ProducerRecord<byte[], byte[]> sent = new ProducerRecord<>(
                counter.topic(),
                null,
                record.timestamp().map(Instant::toEpochMilli).orElse(null),
                record.key(),
                record.value());
        record.headers().forEach(header -> sent.headers().add(header.name(), header.value()));
        producer.send(sent, (written, failure) -> {
            if (failure == null) {
                // The commit marker takes an offset too.
                ends.merge(written.partition(), written.offset() + 2, Math::max);
            } else if (failure instanceof KafkaException own && Brokers.isPermanent(own)) {
                refusal = own;
            }
        });
    }

    /** Settles the transaction of the previous writer, and then reads the counter. */
    private ConsumerGroupMetadata begin(TopicAdmin admin, StatefulSink.Context context, List<TopicRecord> records)
            throws IOException, InterruptedException {
        producer.initTransactions();
        try (KafkaConsumer<byte[], byte[]> consumer = brokers.client(
                Map.of(),
                Map.of("group.id", id, "isolation.level", "read_committed", "enable.auto.commit", "false"),
                settings -> new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer()))) {
            // This creates the topic if the brokers do that automatically.
            consumer.partitionsFor(counter.topic());
            TopicAdmin.Description topic = awaitTopic(admin);
            OffsetAndMetadata committed = consumer.committed(Set.of(counter)).get(counter);
            TopicAdmin.Offsets offsets = admin.ends(topic.partitions());
            topicId = topic.id();
            topic.partitions().forEach(each -> ends.put(each, offsets.of(each)));
            if (committed != null) {
                firstUnwritten = committed.offset();
            } else if (new MissingCounter(admin, topic, context, records).wasWritten(offsets)) {
                firstUnwritten = context.batch().number() + 1;
            }
            return consumer.groupMetadata();
        }
    }

    private TopicAdmin.Description awaitTopic(TopicAdmin admin) throws IOException, InterruptedException {
        Optional<TopicAdmin.Description> found = admin.describe("");
        for (int tenths = 0; found.isEmpty() && tenths < 10; tenths++) {
            Surroundings.sleep(CREATION.dividedBy(10));
            found = admin.describe("");
        }
        return found.orElseThrow(() -> brokers.missing(counter.topic()));
    }

    @Override
    public void close() {
        producer.close(Duration.ZERO);
    }
}

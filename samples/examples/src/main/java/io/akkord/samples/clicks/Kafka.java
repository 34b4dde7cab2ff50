package io.akkord.samples.clicks;

import io.akkord.storage.internal.testkit.KafkaServer;
import io.akkord.stream.kafka.Topic;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.jspecify.annotations.Nullable;

/** This JVM's broker, used by Kafka's own clients, which wait while it is away. The broker ends with the JVM. */
public final class Kafka implements AutoCloseable {

    private static final int PATIENCE_MILLIS = 600_000;
    private static final Duration POLL = Duration.ofMillis(100);

    private final KafkaServer server;
    private final Admin admin;
    private final KafkaProducer<String, String> producer;
    private volatile @Nullable Exception unsent;

    private Kafka(KafkaServer server) {
        this.server = server;
        this.admin = Admin.create(Map.of("bootstrap.servers", servers(), "default.api.timeout.ms", PATIENCE_MILLIS));
        this.producer = producer(Map.of());
    }

    /** Maven fetches it the first time. */
    public static Kafka start() throws IOException {
        return new Kafka(KafkaServer.shared());
    }

    private KafkaProducer<String, String> producer(Map<String, Object> more) {
        Map<String, Object> settings = new HashMap<>(more);
        settings.putAll(Map.of(
                "bootstrap.servers",
                servers(),
                "max.block.ms",
                PATIENCE_MILLIS,
                "delivery.timeout.ms",
                PATIENCE_MILLIS,
                "batch.size",
                1 << 17));
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    public KafkaServer server() {
        return server;
    }

    public String servers() {
        return server.servers();
    }

    public Admin admin() {
        return admin;
    }

    public Topic create(String topic, int partitions) throws ExecutionException, InterruptedException {
        admin.createTopics(List.of(new NewTopic(topic, partitions, (short) 1)))
                .all()
                .get();
        ends(topic);
        return Topic.of(servers(), topic);
    }

    public void addPartition(String topic) throws ExecutionException, InterruptedException {
        admin.createPartitions(
                        Map.of(topic, NewPartitions.increaseTo(partitions(topic).size() + 1)))
                .all()
                .get();
    }

    /** {@link #flush} says whether it has arrived. */
    @SuppressWarnings("FutureReturnValueIgnored") // the callback has its failure
    public void send(String topic, int partition, String key, String value) {
        producer.send(new ProducerRecord<>(topic, partition, key, value), (sent, failure) -> {
            if (failure != null) {
                unsent = failure;
            }
        });
    }

    public void flush() throws IOException {
        producer.flush();
        if (unsent != null) {
            throw new IOException("Kafka has not taken a record", unsent);
        }
    }

    /** Writes a record in a transaction, and aborts that. */
    public void sendAborted(String topic, String value) throws ExecutionException, InterruptedException {
        try (KafkaProducer<String, String> doomed = producer(Map.of("transactional.id", "doomed"))) {
            doomed.initTransactions();
            doomed.beginTransaction();
            doomed.send(new ProducerRecord<>(topic, 0, "", value)).get();
            doomed.abortTransaction();
        }
    }

    /** It gives the committed records of a topic from its begin. */
    public KafkaConsumer<String, String> reader(String topic) {
        KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                Map.of(
                        "bootstrap.servers",
                        servers(),
                        "isolation.level",
                        "read_committed",
                        "auto.offset.reset",
                        "earliest",
                        "default.api.timeout.ms",
                        PATIENCE_MILLIS),
                new StringDeserializer(),
                new StringDeserializer());
        consumer.assign(partitions(topic));
        return consumer;
    }

    /** All values that are committed. */
    public List<String> values(String topic) throws ExecutionException, InterruptedException {
        Map<TopicPartition, ListOffsetsResultInfo> ends = ends(topic);
        try (KafkaConsumer<String, String> consumer = reader(topic)) {
            List<String> values = new ArrayList<>();
            while (ends.entrySet().stream()
                    .anyMatch(end ->
                            consumer.position(end.getKey()) < end.getValue().offset())) {
                consumer.poll(POLL).forEach(record -> values.add(record.value()));
            }
            return values;
        }
    }

    /** Also waits until each partition has its leader. */
    private Map<TopicPartition, ListOffsetsResultInfo> ends(String topic)
            throws ExecutionException, InterruptedException {
        return admin.listOffsets(
                        partitions(topic).stream().collect(Collectors.toMap(each -> each, each -> OffsetSpec.latest())))
                .all()
                .get();
    }

    private List<TopicPartition> partitions(String topic) {
        return producer.partitionsFor(topic).stream()
                .map(each -> new TopicPartition(topic, each.partition()))
                .toList();
    }

    @Override
    public void close() {
        producer.close(Duration.ZERO);
        admin.close(Duration.ZERO);
    }
}

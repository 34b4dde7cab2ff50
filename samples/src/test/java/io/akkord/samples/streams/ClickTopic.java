package io.akkord.samples.streams;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.Future;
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

/** Makes clicks in a topic and in files, and knows their sums by itself. It and its reader use nothing of Akkord's. */
final class ClickTopic implements AutoCloseable {

    static final String CLICKS = "clicks";
    static final String SUMS = "sums";
    static final long WINDOW_MILLIS = 1_000;
    static final int DISORDER_MILLIS = 300;

    private static final ObjectMapper JSON = new ObjectMapper();

    private final String servers;
    private final Path files;
    private final Admin admin;
    private final SplittableRandom random = new SplittableRandom(1);
    private final Map<String, Long> sums = new TreeMap<>();
    private int partitions = 2;
    private long clicks;

    ClickTopic(String servers, Path files) throws Exception {
        this.servers = servers;
        this.files = Files.createDirectories(files);
        this.admin = Admin.create(Map.of("bootstrap.servers", servers, "default.api.timeout.ms", 240_000));
        admin.createTopics(List.of(new NewTopic(CLICKS, partitions, (short) 1), new NewTopic(SUMS, 2, (short) 1)))
                .all()
                .get();
    }

    void addPartition() throws Exception {
        admin.createPartitions(Map.of(CLICKS, NewPartitions.increaseTo(++partitions)))
                .all()
                .get();
    }

    /** A millisecond apart and somewhat out of order, in a transaction that follows one which is aborted. */
    void add(int count) throws Exception {
        Map<String, Object> settings =
                Map.of("bootstrap.servers", servers, "transactional.id", "clicks", "max.block.ms", 240_000);
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(CLICKS, 0, "", json("aborted", clicks, 1)))
                    .get();
            producer.abortTransaction();
            producer.beginTransaction();
            Map<Integer, List<String>> lines = next(count);
            List<Future<?>> sent = new ArrayList<>();
            for (Map.Entry<Integer, List<String>> own : lines.entrySet()) {
                own.getValue()
                        .forEach(line -> sent.add(producer.send(new ProducerRecord<>(CLICKS, own.getKey(), "", line))));
                Files.write(
                        files.resolve(own.getKey() + ".jsonl"),
                        own.getValue(),
                        StandardOpenOption.CREATE,
                        StandardOpenOption.APPEND);
            }
            producer.commitTransaction();
            assertThat(sent).allMatch(Future::isDone);
        }
    }

    private Map<Integer, List<String>> next(int count) {
        Map<Integer, List<String>> lines = new TreeMap<>();
        for (int i = 0; i < count; i++) {
            long millis = DISORDER_MILLIS + clicks++ - random.nextInt(DISORDER_MILLIS);
            String user = "user-" + random.nextInt(200);
            long cents = random.nextInt(1000);
            sums.merge(user + " " + Instant.ofEpochMilli(millis - millis % WINDOW_MILLIS), cents, Long::sum);
            lines.computeIfAbsent(random.nextInt(partitions), first -> new ArrayList<>())
                    .add(json(user, millis, cents));
        }
        return lines;
    }

    private static String json(String user, long millis, long cents) {
        return "{\"user\":\"" + user + "\",\"time\":\"" + Instant.ofEpochMilli(millis) + "\",\"cents\":" + cents + "}";
    }

    long clicks() {
        return clicks;
    }

    /** As {@link #line} gives them, sorted. */
    List<String> expected() {
        return sums.entrySet().stream()
                .map(sum -> sum.getKey() + " " + sum.getValue())
                .sorted()
                .toList();
    }

    static String line(String json) {
        try {
            JsonNode window = JSON.readTree(json);
            return window.get("key").asText() + " " + window.get("start").asText() + " "
                    + window.get("value").asLong();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** All windows that are committed, sorted. */
    List<String> written() {
        Map<String, Object> settings = Map.of("bootstrap.servers", servers, "isolation.level", "read_committed");
        try (KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            List<TopicPartition> all = List.of(new TopicPartition(SUMS, 0), new TopicPartition(SUMS, 1));
            consumer.assign(all);
            consumer.seekToBeginning(all);
            Map<TopicPartition, OffsetSpec> latest =
                    all.stream().collect(Collectors.toMap(each -> each, each -> OffsetSpec.latest()));
            Map<TopicPartition, ListOffsetsResultInfo> ends = admin.listOffsets(latest)
                    .all()
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join();
            List<String> lines = new ArrayList<>();
            while (all.stream()
                    .anyMatch(each -> consumer.position(each) < ends.get(each).offset())) {
                consumer.poll(Duration.ofMillis(200)).forEach(record -> lines.add(line(record.value())));
            }
            return lines.stream().sorted().toList();
        }
    }

    @Override
    public void close() {
        admin.close(Duration.ZERO);
    }
}

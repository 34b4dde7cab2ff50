package io.akkord.samples.clicks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.internal.WorkerEnvironment;
import io.akkord.api.internal.scratch.Provisions;
import io.akkord.stream.connect.BatchId;
import io.akkord.stream.connect.StatefulSink;
import io.akkord.stream.kafka.Topic;
import io.akkord.stream.kafka.TopicRecord;
import io.akkord.stream.value.StreamException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
class TopicSinkTest {

    private static final Instant LONG_AGO = Instant.now().minus(Duration.ofDays(30));

    @TempDir
    Path directory;

    private static Kafka kafka;

    @BeforeAll
    static void start() throws IOException {
        kafka = Kafka.start();
    }

    @AfterAll
    static void stop() {
        kafka.close();
    }

    /** Writes a batch on a worker that has just started, and returns the memo. */
    private String write(Topic topic, long batch, Instant planned, String memo) throws Exception {
        try (Provisions worker = newWorker()) {
            return write(worker, topic, batch, planned, memo);
        }
    }

    private Provisions newWorker() {
        return new Provisions(directory, new Provisions.Limits(1 << 20, 1, List.of("*")), bytes -> {});
    }

    private static String write(Provisions worker, Topic topic, long batch, Instant planned, String memo)
            throws Exception {
        return new WorkerEnvironment(worker)
                .bind()
                .call(() -> ((StatefulSink<Integer>) topic.<Integer>json(value -> null))
                        .write(
                                new StatefulSink.Context(
                                        new BatchId(topic.topic(), batch), planned, Optional.empty(), false, memo),
                                List.of(7))
                        .memo());
    }

    private static void expireCounter(Topic topic) throws Exception {
        String group = "akkord-" + topic.topic();
        kafka.admin()
                .listConsumerGroupOffsets(group, new ListConsumerGroupOffsetsOptions().requireStable(true))
                .all()
                .get();
        kafka.admin().deleteConsumerGroups(List.of(group)).all().get();
    }

    @Test
    void batchesWithEqualRecordsAreEachWrittenOnceAlthoughTheCounterExpires() throws Exception {
        Topic topic = kafka.create("expired", 2);
        write(topic, 0, LONG_AGO, "");
        expireCounter(topic);
        String memo = write(topic, 0, LONG_AGO, "");
        assertThat(kafka.values("expired")).hasSize(1);

        write(topic, 1, LONG_AGO, memo);
        expireCounter(topic);
        write(topic, 1, LONG_AGO, memo);
        assertThat(kafka.values("expired")).hasSize(2);
    }

    @Test
    void workersThatTakeTurnsWriteEachBatchOnceWithoutAFailure() throws Exception {
        Topic topic = kafka.create("movers", 2);
        try (Provisions a = newWorker();
                Provisions b = newWorker()) {
            String memo = "";
            int batch = 0;
            for (Provisions worker : List.of(a, b, a)) {
                memo = write(worker, topic, batch++, Instant.now(), memo);
            }
            write(a, topic, 3, Instant.now(), memo);
            // The answer was lost, so the other worker repeats the batch.
            write(b, topic, 3, Instant.now(), memo);
        }
        assertThat(kafka.values("movers")).hasSize(4);
    }

    @Test
    void inASharedTopicOnlyAnOldBatchNeedsTheDecisionOfAnOperator() throws Exception {
        Topic topic = kafka.create("shared", 1);
        String memo = write(topic, 0, LONG_AGO, "");
        expireCounter(topic);
        kafka.send("shared", 0, "", "other");
        kafka.flush();
        String skip = "akkord.batch.shared-000000000001=skip";

        assertThatThrownBy(() -> write(topic, 1, LONG_AGO, memo))
                .isInstanceOf(StreamException.class)
                .hasMessageContaining(skip);
        write(
                topic.withSettings(
                        Files.writeString(directory.resolve("settings"), skip).toString()),
                1,
                LONG_AGO,
                memo);
        write(topic, 2, Instant.now(), memo);
        assertThat(kafka.values("shared")).containsExactly("7", "other", "7");
    }

    @Test
    void keysHeadersTimestampsAndTombstonesComeBackAsTheyWereWritten() throws Exception {
        Topic topic = kafka.create("whole", 1);
        Instant time = Instant.ofEpochMilli(System.currentTimeMillis() - 60_000);
        List<TopicRecord> records = List.of(
                TopicRecord.of(new byte[] {-1}, null).withTimestamp(time),
                TopicRecord.of(null, new byte[0])
                        .withHeader("trace", new byte[] {1})
                        .withHeader("trace", null)
                        .withTimestamp(time));

        topic.<TopicRecord>records(record -> record).write(new BatchId("whole", 0), records);

        assertThat(kafka.values("whole")).containsExactly(null, "");
        assertThat(new TopicReader(topic).batch())
                .map(read -> new TopicRecord(read.key(), read.value(), read.headers(), read.timestamp()))
                .usingRecursiveComparison()
                .isEqualTo(records);
    }

    @Test
    void whatNoRetryCanWriteFailsWithItsCause() throws Exception {
        Map.of("typo", "has no topic typo", "a b", "invalid")
                .forEach((topic, cause) -> assertThatThrownBy(
                                () -> write(Topic.of(kafka.servers(), topic), 0, Instant.now(), ""))
                        .isInstanceOf(StreamException.class)
                        .hasMessageContaining(cause));
    }

    @Test
    void aTopicKnowsTheLastBatchOfItsStream() throws Exception {
        Topic topic = kafka.create("ahead", 1);
        write(topic, 5, Instant.now(), "");

        assertThat(topic.json(value -> null).lastBatch("ahead")).hasValue(5);
        assertThat(topic.json(value -> null).lastBatch("another")).isEmpty();
    }
}

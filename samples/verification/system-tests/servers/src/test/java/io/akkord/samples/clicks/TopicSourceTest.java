package io.akkord.samples.clicks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.stream.connect.Range;
import io.akkord.stream.kafka.Topic;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
class TopicSourceTest {

    private static final Instant BASE = Instant.now();

    private static Kafka kafka;

    @BeforeAll
    static void start() throws IOException {
        kafka = Kafka.start();
    }

    @AfterAll
    static void stop() {
        kafka.close();
    }

    private static KafkaProducer<String, String> producer(String setting, String value) {
        return new KafkaProducer<>(
                Map.of("bootstrap.servers", kafka.servers(), setting, value),
                new StringSerializer(),
                new StringSerializer());
    }

    /** A value is also the milliseconds of its timestamp after {@link #BASE}. A new producer knows the present partitions. */
    private static void send(String topic, int partition, long... values) throws Exception {
        try (KafkaProducer<String, String> producer = producer("linger.ms", "0")) {
            for (long value : values) {
                producer.send(new ProducerRecord<>(
                                topic, partition, BASE.toEpochMilli() + value, "" + value, "" + value))
                        .get();
            }
        }
    }

    private static void deleteBefore(String topic, long offset) throws Exception {
        kafka.admin()
                .deleteRecords(Map.of(new TopicPartition(topic, 0), RecordsToDelete.beforeOffset(offset)))
                .all()
                .get();
    }

    @Test
    void aRecreatedTopicIsALossAndIsThenReadFromItsStart() throws Exception {
        Topic topic = kafka.create("recreated", 2);
        send("recreated", 0, 1, 2);
        TopicReader reader = new TopicReader(topic);
        reader.last().put("0", new Range("0", 0, 1, 1, ""));
        assertThat(reader.again()).hasSize(1);
        assertThat(reader.values()).containsExactly("2");
        kafka.admin().deleteTopics(List.of("recreated")).all().get();
        kafka.admin()
                .createTopics(List.of(new NewTopic("recreated", 1, (short) 1)))
                .all()
                .get();
        // The broker applies changes in order, so it knows the new topic once it knows this one.
        kafka.create("after-recreated", 1);
        send("recreated", 0, 3, 4, 5);

        assertThatThrownBy(() -> topic.survey(reader.last(), false))
                .hasMessageContainingAll("created again", "acceptingDataLoss");
        assertThat(reader.again()).isEmpty();
        assertThat(reader.values()).containsExactly("3", "4", "5");
        assertThat(reader.values()).isEmpty();
        assertThat(reader.losses).hasSize(2).allMatch(loss -> loss.contains("created again"));
    }

    @Test
    void aTruncatedPartitionIsALossAndContinuesAtItsEnd() throws Exception {
        TopicReader reader = new TopicReader(kafka.create("truncated", 1));
        send("truncated", 0, 1);
        reader.last().put("0", new Range("0", 0, 5, 5, ""));

        assertThat(reader.values()).isEmpty();
        send("truncated", 0, 2);
        assertThat(reader.values()).containsExactly("2");
        assertThat(reader.losses).singleElement().asString().contains("truncated-0 was truncated at offset 1");
    }

    @Test
    void deletedRecordsAreReportedOnceAndTheOthersAreRead() throws Exception {
        TopicReader reader = new TopicReader(kafka.create("retention", 1));
        reader.batch();
        send("retention", 0, 1, 2, 3);
        deleteBefore("retention", 1);

        assertThat(reader.values()).containsExactly("2", "3");
        assertThat(reader.again()).hasSize(2);
        assertThat(reader.losses).singleElement().asString().contains("from offset 0 to 0");
        deleteBefore("retention", 2);
        assertThat(reader.again()).hasSize(1);
        assertThat(reader.losses).hasSize(2).last().asString().contains("from offset 1 to 1");
    }

    @Test
    void aRewindIsRefusedIfACompactedTopicHasFewerRecordsThanItHad() throws Exception {
        kafka.admin()
                .createTopics(
                        List.of(new NewTopic("compacted", 1, (short) 1).configs(Map.of("cleanup.policy", "compact"))))
                .all()
                .get();
        kafka.sendAborted("compacted", "gone");
        send("compacted", 0, 1, 2);
        kafka.values("compacted");
        Topic topic = Topic.of(kafka.servers(), "compacted");
        Range all = topic.survey(Map.of(), false).get(0);

        topic.requireKept(all, 2);
        assertThatThrownBy(() -> topic.requireKept(all, 3)).hasMessageContaining("Compaction has removed");
    }

    @Test
    void anOpenTransactionBlocksItsPartitionAndTheEndOfTheStream() throws Exception {
        TopicReader reader = new TopicReader(kafka.create("blocked", 2));
        try (KafkaProducer<String, String> slow = producer("transactional.id", "slow")) {
            slow.initTransactions();
            slow.beginTransaction();
            slow.send(new ProducerRecord<>("blocked", 1, "", "1")).get();
            send("blocked", 1, 2);
            assertThat(reader.values()).isEmpty();
            assertThat(reader.blocked).containsExactly("1");
            reader.isFinal = true;
            reader.batch();
            assertThat(reader.lag()).isEqualTo(2);
            slow.commitTransaction();
            kafka.values("blocked");
            slow.beginTransaction();
            slow.send(new ProducerRecord<>("blocked", 1, "", "3")).get();

            assertThat(reader.values()).containsExactly("1", "2");
            assertThat(reader.blocked).isEmpty();
            assertThat(reader.lag()).isZero();
        }
    }

    @Test
    void batchesAreBoundedByUncompressedBytesWhenRecordsGrow() throws Exception {
        Topic topic = kafka.create("large", 1);
        String large = "x".repeat(1 << 19);
        try (KafkaProducer<String, String> producer = producer("compression.type", "lz4")) {
            for (int i = 0; i < 140; i++) {
                var unused = producer.send(new ProducerRecord<>("large", i < 100 ? "x" : large));
            }
        }
        TopicReader reader = new TopicReader(topic);

        assertThat(reader.batch()).hasSize(132);
        assertThat(reader.batch()).hasSize(8);
        assertThat(new TopicReader(topic.withBatchBytes(1 << 30)).batch())
                .hasSize(140)
                .allMatch(record -> record.value() != null);
    }

    @Test
    void partitionsTakeTurnsIfOneRecordFillsABatch() throws Exception {
        TopicReader reader = new TopicReader(kafka.create("turns", 3).withBatchBytes(1));
        for (int partition = 0; partition < 3; partition++) {
            send("turns", partition, 1, 2, 3);
        }

        for (int batch = 0; batch < 9; batch++) {
            assertThat(reader.values()).containsExactly("" + (1 + batch / 3));
        }
    }

    @Test
    void theStartPositionDoesNotApplyToPartitionsThatAreAddedLater() throws Exception {
        Topic topic = kafka.create("starts", 2);
        send("starts", 0, 1, 5, 6);
        send("starts", 1, 2);
        TopicReader latest = new TopicReader(topic.startingAtLatest());
        TopicReader timed = new TopicReader(topic.startingAt(BASE.plusMillis(5)));

        assertThat(latest.values()).isEmpty();
        assertThat(timed.values()).containsExactly("5", "6");
        String memo = timed.last().get("0").memo();
        kafka.addPartition("starts");
        send("starts", 2, 3);
        assertThat(latest.values()).containsExactly("3");
        assertThat(timed.values()).containsExactly("3");
        assertThat(timed.last().get("0")).isEqualTo(new Range("0", 3, 3, 3, memo));
    }
}

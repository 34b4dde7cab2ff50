package io.akkord.samples.clicks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.samples.clicks.TopicWriter.Event;
import io.akkord.stream.kafka.Topic;
import io.akkord.stream.value.StreamException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Batches that take more than one transaction, and counters that are not as the stream has left them. */
@Timeout(300)
class TopicQuotaTest {

    private static final Instant LONG_AGO = Instant.now().minus(Duration.ofDays(30));

    private static Kafka kafka;

    @TempDir
    Path directory;

    @BeforeAll
    static void start() throws IOException {
        kafka = Kafka.start();
    }

    @AfterAll
    static void stop() {
        kafka.close();
    }

    private static List<String> values(int count, int bytes) {
        return IntStream.range(0, count).mapToObj(i -> i + "x".repeat(bytes)).toList();
    }

    private static List<Event> events(List<String> values) {
        return new ArrayList<>(IntStream.range(0, values.size())
                .mapToObj(i -> Event.of("" + i, values.get(i)).at(LONG_AGO.plusMillis(i)))
                .toList());
    }

    /** Returns the settings of a producer that has the quota. */
    private static String throttled(String name, double bytesPerSecond) throws Exception {
        kafka.admin()
                .alterClientQuotas(List.of(new ClientQuotaAlteration(
                        new ClientQuotaEntity(Map.of("client-id", name)),
                        List.of(new ClientQuotaAlteration.Op("producer_byte_rate", bytesPerSecond)))))
                .all()
                .get();
        return "client.id=" + name + "\n";
    }

    /** Waits until the last transaction is visible. */
    private static OptionalLong lastBatch(Topic topic) throws Exception {
        kafka.values(topic.topic());
        return topic.json(value -> null).lastBatch(topic.topic());
    }

    private static OffsetAndMetadata counter(Topic topic) throws Exception {
        lastBatch(topic);
        return kafka.admin()
                .listConsumerGroupOffsets("akkord-" + topic.topic(), new ListConsumerGroupOffsetsOptions())
                .partitionsToOffsetAndMetadata()
                .get()
                .get(new TopicPartition(topic.topic(), 0));
    }

    private static void setCounter(Topic topic, OffsetAndMetadata counter) throws Exception {
        kafka.admin()
                .alterConsumerGroupOffsets(
                        "akkord-" + topic.topic(), Map.of(new TopicPartition(topic.topic(), 0), counter))
                .all()
                .get();
    }

    private static void deleteCounter(Topic topic) throws Exception {
        lastBatch(topic);
        kafka.admin()
                .deleteConsumerGroups(List.of("akkord-" + topic.topic()))
                .all()
                .get();
    }

    private void call(Topic topic, long batch, List<Event> events) throws Exception {
        try (TopicWriter writer = new TopicWriter(directory, topic, "")) {
            writer.planned = LONG_AGO;
            writer.call(batch, events);
        }
    }

    @Test
    @Tag("release")
    void anotherWorkerContinuesABatchThatAQuotaHasLeftPartlyWritten() throws Exception {
        String settings = throttled("parts", 100_000) + "transaction.timeout.ms=4000";
        Topic topic = kafka.create("parts", 2);
        List<String> values = values(6_000, 1_000);
        List<Event> events = events(values);
        try (TopicWriter slow = new TopicWriter(directory, topic, settings)) {
            assertThatThrownBy(() -> slow.call(7, events))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("throttle")
                    .hasMessageNotContaining("address");
        }
        assertThat(lastBatch(topic)).hasValue(7);
        OffsetAndMetadata partial = counter(topic);
        assertThat(partial.offset()).as("the count of complete batches").isEqualTo(7);

        List<Event> longer = new ArrayList<>(events);
        longer.add(events.get(0));
        assertThatThrownBy(() -> call(topic, 7, longer)).isInstanceOf(IOException.class);
        assertThatThrownBy(() -> call(topic, 7, events.subList(1, 6_000)))
                .isInstanceOf(StreamException.class)
                .hasMessageContaining("attempt with other records");

        try (TopicWriter deployed = new TopicWriter(directory, topic, "")) {
            events.set(0, new Event(null, LONG_AGO));
            events.set(5_999, new Event(null, LONG_AGO));
            deployed.deliver(7, events);
            assertThat(deployed.rejections).containsExactly(Set.of(5_999));
        }
        assertThat(kafka.values("parts").stream().sorted().toList())
                .isEqualTo(values.stream().limit(5_999).sorted().toList());
        assertThat(counter(topic)).isEqualTo(new OffsetAndMetadata(8));
    }

    @Test
    void aFastBrokerGetsOneTransactionForALargeBatch() throws Exception {
        Topic topic = kafka.create("fast", 1);

        call(topic, 0, events(values(4_000, 1_000)));

        assertThat(new TopicReader(topic).all(4_000).get(3_999).offset()).isEqualTo(3_999);
    }

    @Test
    void theTopicShowsHowMuchOfABatchWasWrittenWhenTheCounterHasExpired() throws Exception {
        Topic topic = kafka.create("part-expired", 2);
        List<String> values = values(10, 1);
        List<Event> events = events(values);
        call(topic, 0, events.subList(0, 4));
        deleteCounter(topic);

        assertThatThrownBy(() -> call(topic, 0, events.subList(1, 10))).hasMessageContaining("=N if only its first");
        call(topic, 0, events);

        assertThat(kafka.values("part-expired")).containsExactlyInAnyOrderElementsOf(values);
    }

    @Test
    void aCounterThatHasGoneBackIsALossButOneThatHasExpiredIsNot() throws Exception {
        Topic topic = kafka.create("gone-back", 1);
        List<Event> events = events(values(1, 1));
        setCounter(topic, new OffsetAndMetadata(4));
        try (TopicWriter writer = new TopicWriter(directory, topic, "")) {
            writer.previous = OptionalLong.of(4);
            assertThatThrownBy(() -> writer.call(5, events))
                    .hasMessage("it had accepted batch 4, but now has only batch 3");

            deleteCounter(topic);
            writer.call(5, events);
        }
        assertThat(kafka.values("gone-back")).hasSize(1);
    }

    /** A new worker takes over after each call that has not finished the batch. */
    @Tag("release")
    @Timeout(1_200)
    @ParameterizedTest
    @CsvSource({"300000, 16000, 1000, 1", "30000, 3000, 1000, 12", "30000, 4, 1000000, 1"})
    void aBatchGetsThroughAQuota(int rate, int count, int bytes, int partitions) throws Exception {
        String name = "quota-" + rate + "-" + count;
        String settings = throttled(name, rate);
        Topic topic = kafka.create(name, partitions);
        List<String> values = values(count, bytes);

        for (boolean isWritten = false; !isWritten; ) {
            try (TopicWriter writer = new TopicWriter(directory, topic, settings)) {
                writer.call(0, events(values));
                isWritten = true;
            } catch (IOException unfinished) {
                assertThat(unfinished).hasMessageContaining("are written so far");
            }
        }

        assertThat(kafka.values(name).stream()
                        .sorted()
                        .toList()
                        .equals(values.stream().sorted().toList()))
                .isTrue();
    }
}

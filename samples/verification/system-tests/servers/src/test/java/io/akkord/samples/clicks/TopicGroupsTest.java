package io.akkord.samples.clicks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.TestSession;
import io.akkord.stream.StreamOptions;
import io.akkord.stream.Streams;
import io.akkord.stream.kafka.Topic;
import io.akkord.stream.value.StreamException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.streams.CloseOptions;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.kstream.Consumed;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Each group has the name of its topic. */
@Timeout(300)
public class TopicGroupsTest {

    private static Kafka kafka;

    @BeforeAll
    static void start() throws IOException {
        kafka = Kafka.start();
    }

    @AfterAll
    static void stop() {
        kafka.close();
    }

    /** The first two of three partitions get three records each. */
    private static Topic create(String name) throws Exception {
        Topic topic = kafka.create(name, 3);
        for (int i = 0; i < 6; i++) {
            kafka.send(name, i / 3, "", "" + i);
        }
        kafka.flush();
        return topic;
    }

    private static void commit(String name, long... offsets) throws Exception {
        Map<TopicPartition, OffsetAndMetadata> all = new HashMap<>();
        for (int partition = 0; partition < offsets.length; partition++) {
            all.put(new TopicPartition(name, partition), new OffsetAndMetadata(offsets[partition]));
        }
        kafka.admin().alterConsumerGroupOffsets(name, all).all().get();
    }

    private static List<Long> offsets(String group) throws Exception {
        return kafka.admin().listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get().values().stream()
                .map(OffsetAndMetadata::offset)
                .toList();
    }

    private static void assertRefused(Topic topic, String cause) {
        assertThatThrownBy(() -> topic.startingAtGroup(topic.topic()).survey(Map.of(), false))
                .isInstanceOf(StreamException.class)
                .hasMessageContaining(cause);
    }

    @Test
    void aStreamContinuesWhereAGroupHasStoppedAndReportsToAnother() throws Exception {
        Topic topic = create("migrated");
        commit("migrated", 2, 1);

        try (TestSession akkord = TestSession.start()) {
            Streams.in(akkord)
                    .text(topic.startingAtGroup("migrated").withConsumerGroup("monitored"))
                    .start(
                            "migrated",
                            kafka.create("migrated-out", 1).json(text -> null),
                            StreamOptions.DEFAULT.availableNow())
                    .await();
        }

        assertThat(kafka.values("migrated-out")).containsExactlyInAnyOrder("\"2\"", "\"4\"", "\"5\"");
        assertThat(offsets("migrated")).containsExactlyInAnyOrder(2L, 1L);
        assertThat(offsets("monitored")).containsExactlyInAnyOrder(3L, 3L, 0L);
    }

    @Test
    void aGroupThatDoesNotSayWhereToStartIsRefused() throws Exception {
        Topic topic = create("unclear");
        assertRefused(topic, "has no offsets for the topic unclear");
        commit("unclear", 1);
        assertRefused(topic, "has no offset for unclear-1, which has records");
        commit("unclear", 1, 4);
        assertRefused(topic, "is at offset 4 of unclear-1, which ends at offset 3");
    }

    @Test
    void recordsThatWereDeletedBeforeTheGroupReadThemAreALoss() throws Exception {
        Topic topic = create("behind");
        commit("behind", 0, 3);
        kafka.admin()
                .deleteRecords(Map.of(new TopicPartition("behind", 0), RecordsToDelete.beforeOffset(2)))
                .all()
                .get();
        TopicReader accepting = new TopicReader(topic.startingAtGroup("behind"));

        assertRefused(topic, "behind-0 from offset 0 to 1");
        assertThat(accepting.values()).containsExactly("2");
        assertThat(accepting.losses).hasSize(1);
    }

    @Test
    void aGroupOfKafkaStreamsIsContinuedOnlyOnceItsApplicationHasStopped(@TempDir Path state) throws Exception {
        Topic topic = create("billing");
        CountDownLatch billed = new CountDownLatch(6);
        StreamsBuilder application = new StreamsBuilder();
        application.stream("billing", Consumed.with(Serdes.String(), Serdes.String()))
                .foreach((key, value) -> billed.countDown());
        StreamsConfig settings = new StreamsConfig(Map.of(
                "bootstrap.servers",
                kafka.servers(),
                "application.id",
                "billing",
                "group.protocol",
                "streams",
                "state.dir",
                state.toString()));
        try (KafkaStreams old = new KafkaStreams(application.build(), settings)) {
            old.start();
            billed.await();

            assertRefused(topic, "has active members");
            old.close(CloseOptions.groupMembershipOperation(CloseOptions.GroupMembershipOperation.LEAVE_GROUP));
        }
        kafka.send("billing", 0, "", "new");
        kafka.flush();
        assertThat(new TopicReader(topic.startingAtGroup("billing")).values()).containsExactly("new");
    }

    @Test
    void aGroupWithMembersIsNeitherContinuedNorChanged() throws Exception {
        Topic topic = create("active");
        commit("active", 1, 1);
        try (KafkaConsumer<String, String> member = new KafkaConsumer<>(
                Map.of(
                        "bootstrap.servers", kafka.servers(),
                        "group.id", "active",
                        "group.protocol", "consumer",
                        "enable.auto.commit", "false"),
                new StringDeserializer(),
                new StringDeserializer())) {
            member.subscribe(List.of("active"));
            assertThat(member.poll(Duration.ofMinutes(2))).isNotEmpty();
            TopicReader reader = new TopicReader(topic);
            reader.batch();

            assertRefused(topic, "has active members");
            assertThatThrownBy(() -> topic.withConsumerGroup("active").committed(reader.last()))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("has active members");
        }
        assertThat(offsets("active")).containsExactly(1L, 1L);
    }
}

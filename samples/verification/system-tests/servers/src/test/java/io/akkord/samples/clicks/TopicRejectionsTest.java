package io.akkord.samples.clicks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.samples.clicks.TopicWriter.Event;
import io.akkord.stream.connect.SourceRecord;
import io.akkord.stream.kafka.Topic;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Records that a topic cannot take as they are, among many that it can. */
@Timeout(300)
class TopicRejectionsTest {

    private static final Instant NOW = Instant.ofEpochMilli(System.currentTimeMillis());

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

    private static Topic create(String name, Map<String, String> settings) throws Exception {
        kafka.admin()
                .createTopics(List.of(new NewTopic(name, 1, (short) 1).configs(settings)))
                .all()
                .get();
        kafka.values(name);
        return Topic.of(kafka.servers(), name);
    }

    private static List<Event> numbers(int count) {
        return new ArrayList<>(
                IntStream.range(0, count).mapToObj(i -> Event.of("key", "" + i)).toList());
    }

    private static List<String> numbersWithout(int count, Set<Integer> rejected) {
        return IntStream.range(0, count)
                .filter(i -> !rejected.contains(i))
                .mapToObj(String::valueOf)
                .toList();
    }

    private static Event noise(int bytes) {
        byte[] content = new byte[bytes / 2];
        new Random(1).nextBytes(content);
        return Event.of("key", HexFormat.of().formatHex(content));
    }

    @Test
    void allThatIsKnownToBeBadIsRejectedInOneCallAndTheProducerIsKept() throws Exception {
        Topic topic = create("known", Map.of("cleanup.policy", "compact", "max.message.bytes", "5000"));
        List<Event> events = numbers(3_000);
        events.set(1, noise(1_100_000));
        events.set(500, noise(6_000));
        events.set(1_000, Event.of(null, "keyless"));
        events.set(2_000, new Event(null, NOW));
        events.set(2_999, events.get(0).stamped(Instant.ofEpochMilli(-1)));
        Set<Integer> bad = Set.of(1, 500, 1_000, 2_000, 2_999);

        try (TopicWriter writer = new TopicWriter(directory, topic, "")) {
            writer.deliver(0, events);
            long epoch = epoch("known");
            writer.deliver(1, events.subList(1, 2));
            assertThat(writer.rejections).containsExactly(bad, Set.of(0));
            assertThat(epoch("known")).as("a new producer would add two").isLessThanOrEqualTo(epoch + 1);
        }
        assertThat(kafka.values("known")).isEqualTo(numbersWithout(3_000, bad));
    }

    private static long epoch(String topic) throws Exception {
        String id = "akkord-" + topic;
        return kafka.admin()
                .describeTransactions(List.of(id))
                .description(id)
                .get()
                .producerEpoch();
    }

    @Test
    void onlyTheBrokerKnowsWhichCompressedRecordsAreTooLarge() throws Exception {
        Topic topic = create("compressed", Map.of("max.message.bytes", "20000"));
        List<Event> events = numbers(1_000);
        events.set(300, noise(100_000));
        events.set(700, noise(100_000));
        events.add(Event.of("key", "x".repeat(100_000)));

        try (TopicWriter writer = new TopicWriter(directory, topic, "compression.type=gzip")) {
            writer.deliver(0, events);
        }
        assertThat(kafka.values("compressed"))
                .hasSize(999)
                .startsWith(numbersWithout(1_000, Set.of(300, 700)).toArray(String[]::new));
    }

    @Test
    void aRecordThatExceedsTheLimitByAFewBytesIsFoundToo() throws Exception {
        List<Event> events = List.of(Event.of("k", "0"), Event.of("k", "x".repeat(931)), Event.of("k", "2"));

        try (TopicWriter writer = new TopicWriter(directory, kafka.create("narrow", 1), "max.request.size=1000")) {
            writer.deliver(0, events);
            assertThat(writer.rejections).containsExactly(Set.of(1));
        }
        assertThat(kafka.values("narrow")).containsExactly("0", "2");
    }

    @Test
    void limitsThatWereRaisedRejectNothing() throws Exception {
        Topic topic = create("raised", Map.of("max.message.bytes", "5000"));
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, "raised");
        try (TopicWriter writer = new TopicWriter(directory, topic, "max.request.size=8000")) {
            writer.deliver(0, numbers(1));
            AlterConfigOp raise =
                    new AlterConfigOp(new ConfigEntry("max.message.bytes", "50000"), AlterConfigOp.OpType.SET);
            kafka.admin()
                    .incrementalAlterConfigs(Map.of(resource, List.of(raise)))
                    .all()
                    .get();
            // The broker applies changes in order, so it knows the new limit once it knows this topic.
            kafka.create("after-raised", 1);
            writer.deliver(1, List.of(noise(6_000)));

            Files.writeString(writer.settingsFile(), "");
            assertThatThrownBy(() -> writer.deliver(2, List.of(noise(9_000))))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("has changed");
            writer.deliver(2, List.of(noise(9_000)));
            assertThat(writer.rejections).isEmpty();
        }
    }

    @Test
    void aWorkerWithOtherCodeRejectsNothingThatAnotherHasWritten() throws Exception {
        Topic topic = kafka.create("fenced", 1);
        try (TopicWriter a = new TopicWriter(directory, topic, "");
                TopicWriter b = new TopicWriter(directory, topic, "")) {
            a.deliver(0, numbers(1));
            b.deliver(1, numbers(1));
            List<Event> failing = List.of(new Event(null, Instant.EPOCH));

            assertThatThrownBy(() -> a.deliver(1, failing)).isInstanceOf(IOException.class);
            a.deliver(1, failing);
            assertThat(a.rejections).isEmpty();
        }
    }

    @Test
    void ownTimestampsThatTheTopicRefusesAreRejectedTogether() throws Exception {
        List<Event> events = numbers(20_000);
        Set<Integer> bad = Set.of(3, 4, 10_000, 19_999);
        bad.forEach(index -> events.set(index, events.get(index).stamped(NOW.plus(Duration.ofDays(20_000 - index)))));

        try (TopicWriter writer = new TopicWriter(directory, kafka.create("future", 1), "")) {
            writer.deliver(0, events);
            assertThat(writer.rejections).containsExactly(bad);
        }
        assertThat(kafka.values("future")).isEqualTo(numbersWithout(20_000, bad));
    }

    @Test
    void anEventTimeIsTheTimestampUnlessTheEncoderSetsOneOrTheTopicRefusesIt() throws Exception {
        Topic topic = create(
                "times",
                Map.of(
                        "message.timestamp.before.max.ms",
                        "" + Duration.ofDays(7).toMillis()));
        Event event = Event.of("key", "value");
        Instant yesterday = NOW.minus(Duration.ofDays(1));
        Instant soon = NOW.plusSeconds(1_800);

        try (TopicWriter writer = new TopicWriter(directory, topic, "")) {
            assertThatThrownBy(() -> writer.call(0, List.of(event.at(NOW.plus(Duration.ofDays(1))))))
                    .hasMessageContainingAll("message.timestamp.after.max.ms", "replacingTimestamps");
        }
        try (TopicWriter writer = new TopicWriter(directory, topic.replacingTimestamps(), "")) {
            writer.call(
                    0,
                    List.of(
                            event.at(yesterday),
                            event.at(soon),
                            event.at(soon).stamped(yesterday),
                            event.at(Instant.ofEpochMilli(-1)),
                            event.at(NOW.plus(Duration.ofDays(1))),
                            event.at(NOW.minus(Duration.ofDays(8)))));
        }

        List<Instant> times = new TopicReader(topic)
                .all(6).stream()
                        .map(SourceRecord::timestamp)
                        .map(time -> time.orElseThrow())
                        .toList();
        assertThat(times).startsWith(yesterday, soon, yesterday);
        assertThat(times.subList(3, 6)).allSatisfy(time -> assertThat(time).isBetween(NOW, Instant.now()));
    }

    @Test
    void anEventTimeThatTheRetentionWouldSoonDeleteIsRefusedUnlessItMayBeReplaced() throws Exception {
        Topic topic = create(
                "backfill", Map.of("retention.ms", "" + Duration.ofDays(7).toMillis()));
        Instant kept = NOW.minus(Duration.ofDays(5));
        List<Event> events = Stream.of(kept, NOW.minus(Duration.ofHours(150)), NOW.minus(Duration.ofDays(400)))
                .map(Event.of("key", "value")::at)
                .toList();

        try (TopicWriter writer = new TopicWriter(directory, topic, "")) {
            assertThatThrownBy(() -> writer.call(0, events))
                    .hasMessageContainingAll("retention.ms", "replacingTimestamps");
        }
        try (TopicWriter writer = new TopicWriter(directory, topic.replacingTimestamps(), "")) {
            writer.call(0, events);
        }

        List<Instant> times = new TopicReader(topic)
                .all(3).stream().map(read -> read.timestamp().orElseThrow()).toList();
        assertThat(times).startsWith(kept);
        assertThat(times.subList(1, 3)).allSatisfy(time -> assertThat(time).isBetween(NOW, Instant.now()));
    }

    @Test
    void anEventTimeBefore1970IsRefusedUnlessTheEncoderSetsATimestamp() throws Exception {
        Instant landing = Instant.parse("1969-07-20T20:17:00Z");
        Event event = Event.of("key", "value").at(landing);
        try (TopicWriter writer = new TopicWriter(directory, kafka.create("history", 1), "")) {
            writer.call(0, List.of(event.stamped(NOW)));
            assertThatThrownBy(() -> writer.call(1, List.of(event))).hasMessageContaining(landing.toString());
        }
    }

    @Test
    void aPartitionThatEndsBeforeTheLastWrittenRecordIsALoss() throws Exception {
        Topic topic = kafka.create("shortened", 1);
        String memo;
        try (TopicWriter writer = new TopicWriter(directory, topic, "")) {
            writer.call(0, numbers(3));
            memo = writer.memo;
        }

        try (TopicWriter writer = new TopicWriter(directory, topic, "")) {
            writer.previous = OptionalLong.of(0);
            writer.memo = memo.replaceFirst(" 4(@0)?$", " 9$1");
            assertThatThrownBy(() -> writer.call(1, numbers(1)))
                    .hasMessageContaining("partition 0 had reached the offset 8");
            writer.memo = memo;
            writer.call(1, numbers(1));
        }
        assertThat(kafka.values("shortened")).containsExactly("0", "1", "2", "0");
    }
}

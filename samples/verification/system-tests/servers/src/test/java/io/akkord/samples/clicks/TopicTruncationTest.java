package io.akkord.samples.clicks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.samples.clicks.TopicWriter.Event;
import io.akkord.stream.kafka.Topic;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The broker restarts without the end of a log, as after an unclean election, and another producer fills the gap. */
@Timeout(300)
class TopicTruncationTest {

    /** An old timestamp would make the broker continue the log in a second file. */
    private static final List<Event> EVENTS = List.of(Event.of("key", "own").at(Instant.now()));

    @TempDir
    static Path directory;

    private static Kafka kafka;
    private static Topic refilled;
    private static TopicWriter running;
    private static TopicWriter unharmed;
    private static TopicReader reader;
    private static String memo;

    @BeforeAll
    @Timeout(300)
    static void loseTheSecondBatch() throws Exception {
        try (Kafka before = Kafka.start()) {
            refilled = before.create("refilled", 1);
            running = new TopicWriter(directory, refilled, "");
            unharmed = new TopicWriter(directory, before.create("unharmed", 1), "");
            reader = new TopicReader(refilled);
            Path log = logOf(before, "refilled-0");
            write(unharmed, 0);
            write(running, 0);
            reader.all(1);
            byte[] firstBatch = Files.readAllBytes(log);
            write(running, 1);
            reader.all(1);
            memo = running.memo;
            // The sink's counter must be committed before the broker dies.
            assertThat(refilled.json(value -> null).lastBatch("refilled")).hasValue(1);

            before.server().kill();
            Files.write(log, firstBatch);
        }
        kafka = Kafka.start();
        for (int record = 0; record < 10; record++) {
            kafka.send("refilled", 0, "key", "other");
        }
        kafka.flush();
    }

    private static Path logOf(Kafka broker, String partition) throws Exception {
        String data = broker.admin()
                .describeLogDirs(List.of(1))
                .allDescriptions()
                .get()
                .get(1)
                .keySet()
                .iterator()
                .next();
        return Path.of(data, partition, "0".repeat(20) + ".log");
    }

    private static void write(TopicWriter writer, long batch) throws Exception {
        writer.previous = batch == 0 ? OptionalLong.empty() : OptionalLong.of(batch - 1);
        writer.call(batch, EVENTS);
    }

    @AfterAll
    static void stop() {
        running.close();
        unharmed.close();
        kafka.close();
    }

    @Test
    void aSinkReportsTheLossOnAnyWorkerUntilItIsAccepted() throws Exception {
        assertThatThrownBy(() -> write(running, 2)).hasMessageContaining("was truncated at offset 2");

        try (TopicWriter other = new TopicWriter(directory, refilled, "")) {
            other.memo = memo;
            assertThatThrownBy(() -> write(other, 2)).hasMessageContaining("was truncated at offset 2");
            other.previous = OptionalLong.empty();
            other.call(2, EVENTS);
            write(other, 3);
        }
        assertThat(kafka.values("refilled")).filteredOn("own"::equals).hasSize(3);
    }

    @Test
    void aNewLeaderThatHasAllRecordsIsNoLoss() throws Exception {
        write(unharmed, 1);
        write(unharmed, 2);

        assertThat(kafka.values("unharmed")).hasSize(3);
    }

    @Test
    void aSourceReportsTheLossAndContinuesAtTheTruncation() throws Exception {
        assertThat(reader.all(10).get(0).offset()).isEqualTo(2);
        assertThat(reader.losses).singleElement().asString().contains("was truncated at offset 2");
    }
}

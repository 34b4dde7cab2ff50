package io.akkord.samples.clicks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.TestSession;
import io.akkord.stream.RecordStream;
import io.akkord.stream.StreamHandle;
import io.akkord.stream.StreamOptions;
import io.akkord.stream.StreamStatus;
import io.akkord.stream.connect.BatchId;
import io.akkord.stream.connect.Sink;
import io.akkord.stream.file.JsonFiles;
import io.akkord.stream.kafka.Topic;
import io.akkord.stream.value.SetAside;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Topics of a real broker that are not as they should be. */
@Timeout(300)
public class TopicStreamsTest {

    private static final StreamOptions TO_THE_END = StreamOptions.DEFAULT.untilEnd();

    private static Kafka kafka;

    private final TestSession akkord = TestSession.start();

    @BeforeAll
    static void start() throws IOException {
        kafka = Kafka.start();
    }

    @AfterAll
    static void stop() {
        kafka.close();
    }

    @AfterEach
    void close() {
        akkord.close();
    }

    @Test
    void aTopicThatIsMissingIsNamed() {
        StreamHandle stream =
                Clicks.of(akkord, Topic.of(kafka.servers(), "klicks")).start("misspelt", JsonFiles.in("none"));

        assertThatThrownBy(stream::await).hasMessageContaining("has no topic klicks");
    }

    @Test
    void anEmptyTopicGivesNothingAndNoWatermark() throws Exception {
        StreamStatus end = Clicks.sums(akkord, kafka.create("empty", 3), Duration.ofSeconds(1))
                .start("empty", JsonFiles.in("none"), TO_THE_END)
                .await();

        assertThat(end)
                .extracting(StreamStatus::read, StreamStatus::written, StreamStatus::watermark)
                .containsExactly(0L, 0L, Optional.empty());
    }

    @Test
    void aBatchThatIsWrittenTwiceIsInTheTopicOnce() throws Exception {
        Sink<Click> out = kafka.create("once", 1).json(Click::user);
        Click first = new Click("ada", Instant.EPOCH, 1);
        Click second = new Click("ada", Instant.EPOCH, 2);

        out.write(new BatchId("once", 9), List.of(first));
        out.write(new BatchId("once", 10), List.of(second));
        out.write(new BatchId("once", 10), List.of(second));
        out.write(new BatchId("once", 9), List.of(first));

        assertThat(kafka.values("once")).containsExactly(first.json(), second.json());
    }

    @Test
    void aStreamGoesBackAsFarAsItsTopicIsKept() throws Exception {
        RecordStream<Click> clicks = Clicks.of(akkord, kafka.create("in", 1).withBatchRecords(2));
        List<String> all = LongStream.range(0, 10)
                .mapToObj(minute -> new Click("ada", Instant.ofEpochSecond(60 * minute), minute).json())
                .toList();
        all.forEach(click -> kafka.send("in", 0, "", click));
        kafka.flush();
        Sink<Click> out = kafka.create("out", 1).json(Click::user);
        clicks.start("copy", out, TO_THE_END).await();
        kafka.admin()
                .deleteRecords(Map.of(new TopicPartition("in", 0), RecordsToDelete.beforeOffset(4)))
                .all()
                .get();

        assertThatThrownBy(() -> clicks.rewind("copy", Instant.ofEpochSecond(60), out, TO_THE_END))
                .hasMessageContaining("Kafka has deleted records of in-0");
        assertThatThrownBy(() -> clicks.rewind("copy", Instant.ofEpochSecond(540), out, TO_THE_END))
                .hasMessageContaining("only appends");
        clicks.rewindAcceptingDuplicates("copy", Instant.ofEpochSecond(540), out, TO_THE_END)
                .await();

        assertThat(kafka.values("out"))
                .isEqualTo(Stream.concat(all.stream(), all.stream().skip(9)).toList());
    }

    @Test
    void aStreamKeepsItsStateWhenTheLossOfADeletedRecordIsAccepted() throws Exception {
        RecordStream<Long> sums = Clicks.of(akkord, kafka.create("trimmed", 1))
                .keyBy(Click::user)
                .reduce(Duration.ofDays(1), Click::cents, Long::sum)
                .map(sum -> sum.second());
        Sink<Long> out = kafka.create("trimmed-sums", 1).json(sum -> null);
        sendCents("trimmed", 1);
        sums.start("trimmed", out, StreamOptions.DEFAULT.availableNow().failingOnLate())
                .await();
        sendCents("trimmed", 10);
        sendCents("trimmed", 100);
        kafka.admin()
                .deleteRecords(Map.of(new TopicPartition("trimmed", 0), RecordsToDelete.beforeOffset(2)))
                .all()
                .get();

        assertThatThrownBy(sums.start("trimmed", out, TO_THE_END)::await).hasMessageContaining("acceptingDataLoss");
        StreamStatus end =
                sums.start("trimmed", out, TO_THE_END.acceptingDataLoss()).await();

        assertThat(end.losses()).isEqualTo(1);
        assertThat(kafka.values("trimmed-sums")).containsExactly("1", "101");
    }

    @Test
    void aRecordThatTheSinkCannotWriteBecomesADeadLetterAndTheOthersKeepTheirTimes() throws Exception {
        RecordStream<Click> clicks = Clicks.of(akkord, kafka.create("mixed", 1));
        Topic out = kafka.create("mixed-out", 1);
        for (long cents = 1; cents <= 4; cents++) {
            sendCents("mixed", cents);
        }
        Sink<SetAside> dead = kafka.create("mixed-dead", 1).json(letter -> null);

        StreamStatus end = clicks.start(
                        "mixed",
                        out.json((Click click) ->
                                "x".repeat(click.cents() == 2 ? 1_100_000 : click.cents() == 3 ? -1 : 1)),
                        TO_THE_END.skippingPoison().withDeadLetterSink(dead))
                .await();

        assertThat(end).extracting(StreamStatus::written, StreamStatus::poison).containsExactly(2L, 2L);
        assertThat(kafka.values("mixed-dead")).hasSize(2).first().asString().contains("max.request.size");
        assertThat(new TopicReader(out).all(2))
                .map(record -> record.timestamp().orElseThrow().getEpochSecond())
                .containsExactly(1L, 4L);
    }

    private static void sendCents(String topic, long cents) throws IOException {
        kafka.send(topic, 0, "", new Click("ada", Instant.ofEpochSecond(cents), cents).json());
        kafka.flush();
    }
}

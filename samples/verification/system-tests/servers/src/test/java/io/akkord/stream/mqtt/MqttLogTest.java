package io.akkord.stream.mqtt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.Akkord;
import io.akkord.api.Session;
import io.akkord.bag.Bags;
import io.akkord.storage.Storage;
import io.akkord.storage.internal.testkit.S3Server;
import io.akkord.stream.StreamOptions;
import io.akkord.stream.Streams;
import io.akkord.stream.connect.Range;
import io.akkord.stream.file.JsonFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What passes between the log and the stream. */
class MqttLogTest extends MqttFixture {

    @Test
    void boundedRunsReadWhatTheBrokerHasQueuedForThem() throws Exception {
        startBroker();
        String out = directory.resolve("out").toString();
        new Worker().batch().close();
        publish("1", "2");
        try (Session akkord = Akkord.local(directory.resolve("journal"))) {
            var texts = Streams.in(akkord).text(source).map(Integer::valueOf);
            assertThat(texts.start("nightly", JsonFiles.in(out), StreamOptions.DEFAULT.availableNow())
                            .await()
                            .written())
                    .isEqualTo(2);
            publish("3");
            texts.start("nightly", JsonFiles.in(out), StreamOptions.DEFAULT.untilEnd())
                    .await();

            assertThat(Bags.in(akkord).lines(out).toList()).containsExactly("1", "2", "3");
        }
    }

    @Test
    @Tag("release")
    void aLogInABucketIsContinuedByAnotherWorkerAndTrimmed() throws Exception {
        startBroker();
        String log = S3Server.shared().newFolder();
        source = MqttTopics.of(broker.address(), "reader", log, "a/#").withRetention(Duration.ZERO);
        for (String text : numbers(2)) {
            try (Worker worker = new Worker(List.of(log, "mqtt:" + broker.address())).batch()) {
                publish(text);
                worker.readUpTo(text);
            }
        }
        source.committed(stream.last);

        assertThat(stream.texts()).isEqualTo(numbers(2));
        assertThat(MessageLog.of(source).from(0).orElseThrow().first()).isPositive();
    }

    @Test
    void aWriterThatWasReplacedCannotAppendOrOverwrite() throws Exception {
        startBroker();
        LogSurvey stored = new LogSurvey(new MessageLog(Storage.unguarded(), source.log()), stream);
        LogWriter stalled = LogWriter.claim(source, stored, false);
        LogWriter next = LogWriter.claim(source, stored, true);

        assertThat(stalled.append(List.of(message(1, false)), source.filters(), BrokerKind.MOSQUITTO))
                .isFalse();
        assertThat(next.append(List.of(message(1, true)), source.filters(), BrokerKind.MOSQUITTO))
                .isTrue();
    }

    @Test
    void neitherRepetitionsNorTheWrappingOfPacketIdsCountAsALoss() throws Exception {
        startBroker();
        LogSurvey stored = new LogSurvey(new MessageLog(Storage.unguarded(), source.log()), stream);
        List<String> filters = source.filters();
        LogWriter.claim(source, stored, false)
                .append(List.of(message(65_535, false), message(1, false)), filters, BrokerKind.MOSQUITTO);
        LogWriter.claim(source, stored, true)
                .append(List.of(message(65_535, true), message(1, true)), filters, BrokerKind.MOSQUITTO);
        assertThat(stored.log().from(4).orElseThrow().loss()).isEmpty();

        LogWriter.claim(source, stored, true).append(List.of(message(4, true)), filters, BrokerKind.MOSQUITTO);
        assertThat(stored.log().newest().orElseThrow().loss()).contains("skipped 2 packet ids");
    }

    @Test
    void aNewSessionThatItsFirstWorkerHasNotNotedShowsInThePacketIds() throws Exception {
        startBroker();
        LogSurvey stored = new LogSurvey(new MessageLog(Storage.unguarded(), source.log()), stream);
        LogWriter.claim(source, stored, false)
                .append(List.of(message(7, false)), source.filters(), BrokerKind.MOSQUITTO);

        LogWriter.claim(source, stored, true)
                .append(List.of(message(1, false)), source.filters(), BrokerKind.MOSQUITTO);

        assertThat(stored.log().newest().orElseThrow().loss()).contains("messages are lost");
    }

    @ParameterizedTest
    @CsvSource({
        "1 2 3 | 4 5, false",
        "1 2 3 | 1 2 9, false",
        "51 52 53 51 52 60, false",
        "1 2 3 | 4 9, true",
        "1 2 3 | 9, true",
        "7 8 | 9 10 2, true",
        "40000 | 900, true"
    })
    void aGapOfABrokerWithoutANameIsALossUnlessItHasGoneBackToItsFirstId(String connections, boolean isLoss)
            throws Exception {
        startBroker();
        LogSurvey stored = new LogSurvey(new MessageLog(Storage.unguarded(), source.log()), stream);
        for (String ids : connections.split(" \\| ")) {
            LogWriter writer =
                    LogWriter.claim(source, stored, stored.log().newest().isPresent());
            for (String id : ids.split(" ")) {
                writer.append(List.of(message(Integer.parseInt(id), false)), source.filters(), BrokerKind.UNKNOWN);
            }
        }

        assertThat(stored.log().newest().orElseThrow().loss().contains("mosquitto=false"))
                .isEqualTo(isLoss);
    }

    private static Message message(int id, boolean isRepeated) {
        return new Message(
                Message.encode(Instant.EPOCH, "a", new byte[0], List.of()),
                new Message.Packet(id, isRepeated),
                () -> {});
    }

    @Test
    void onlyProcessedAndExpiredSegmentsAreDeletedWithTheirDirectories() throws Exception {
        startBroker();
        MessageLog log = new MessageLog(Storage.unguarded(), source.log());
        LogSegment.Session session = new LogSegment.Session("id", "reader", List.of(), BrokerKind.UNKNOWN, 0);
        for (long first : List.of(5L, 10_001L, 20_000_000L, 20_010_000L)) {
            log.append(new LogSegment(first, session, "", List.of()));
        }
        Map<String, Range> partly = Map.of("id", new Range("id", 0, 10_001, 0, "0"));
        source.committed(partly);
        assertThat(segments()).hasSize(4);
        source.withRetention(Duration.ZERO).committed(partly);
        assertThat(log.from(0).orElseThrow().first()).isEqualTo(10_001);
        source.withRetention(Duration.ZERO).committed(Map.of("id", new Range("id", 0, 20_010_001, 0, "0")));

        assertThat(log.newest().orElseThrow().first()).isEqualTo(20_010_000);
        try (var all = Files.walk(Path.of(source.log()))) {
            assertThat(all).hasSize(4);
        }
    }

    @Test
    void aDamagedOrMissingSegmentIsReportedAndCanBeSkipped() throws Exception {
        startBroker();
        Worker worker = new Worker().batch();
        Map<String, Range> before = Map.copyOf(stream.last);
        publish("first");
        worker.readUpTo("first");
        Path file = segments().get(segments().size() - 1);
        publish("second");
        worker.readUpTo("second");
        stream.last.putAll(before);
        stream.records.clear();

        Files.writeString(file, "something else");
        assertThatThrownBy(worker::batch).hasMessageContaining("is damaged");
        Files.delete(file);
        assertThatThrownBy(() -> worker.readUpTo("second")).hasMessageContaining("lacks the messages from offset");
        stream.acceptsLosses = true;
        assertThat(worker.readUpTo("second")).containsExactly("second");
    }

    @Test
    void aDeletedLogIsReportedBeforeAMessageIsTakenFromTheBroker() throws Exception {
        startBroker();
        new Worker().batch().close();
        Storage.unguarded().delete(source.log());
        publish("queued");
        Worker worker = new Worker();

        assertThatThrownBy(worker::batch).hasMessageContaining("was deleted or replaced");
        assertThat(Path.of(source.log())).doesNotExist();
        stream.acceptsLosses = true;
        assertThat(worker.readUpTo("queued")).containsExactly("queued");
    }
}

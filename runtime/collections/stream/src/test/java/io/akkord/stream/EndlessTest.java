package io.akkord.stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.GraphFilter;
import io.akkord.api.GraphStatus;
import io.akkord.api.Results;
import io.akkord.bag.value.Pair;
import io.akkord.stream.file.Folder;
import io.akkord.stream.value.Window;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Streams that run on. */
public class EndlessTest extends StreamFixture {

    @Test
    void noTickIsLeftOutOverAPause() {
        Instant begin = session.now();
        Kept sink = Kept.fresh();
        RecordStream<Instant> ticks = streams.ticks(Duration.ofSeconds(1));
        StreamHandle stream = ticks.start("ticks", sink, TOLERANT);
        cluster.advance(Duration.ofSeconds(25));
        assertThat(stream.status().rate()).isBetween(0.8, 1.2);
        stream.pause();
        cluster.advance(Duration.ofMillis(35_500));

        ticks.start("ticks", sink, TO_THE_END).await();

        assertThat(sink.records())
                .isEqualTo(LongStream.rangeClosed(1, 60)
                        .mapToObj(begin::plusSeconds)
                        .toList());
    }

    private RecordStream<Pair<String, Long>> totals(Folder folder) {
        return clicks(folder).keyBy(Click::user).reduce(Duration.ofSeconds(2), Click::cents, Long::sum);
    }

    @Test
    void aRunningValueOutlastsAGapThatAnotherFileFills() throws IOException {
        Folder folder = folder(
                "in",
                IntStream.range(0, 4)
                        .mapToObj(file -> LongStream.range(0, 10)
                                .mapToObj(n -> Click.at("a", (10 * file + n) * 1_000, 1))
                                .toList())
                        .toList());

        assertThat(all(totals(folder), TO_THE_END))
                .isEqualTo(LongStream.rangeClosed(1, 40)
                        .mapToObj(sum -> new Pair<>("a", sum))
                        .toList());
    }

    @Test
    void aKeyBeginsAnewBehindTheWatermark() throws IOException {
        Kept sink = Kept.fresh();
        totals(folder("in", List.of(List.of(Click.at("a", 0, 1), Click.at("b", 1_500, 2), Click.at("c", 3_000, 4)))))
                .start("totals", sink, TOLERANT);
        Files.writeString(
                directory.resolve("in/0.jsonl"),
                Click.at("a", 3_001, 10).json() + Click.at("b", 3_002, 10).json(),
                StandardOpenOption.APPEND);

        cluster.advance(Duration.ofSeconds(1));

        assertThat(sink.records()).contains(new Pair<>("a", 10L), new Pair<>("b", 12L));
    }

    @Test
    void aStreamOfWhichAGraphWasDeletedDoesNotGoOnAsIfNothingWasWritten() {
        Kept sink = Kept.fresh();
        RecordStream<Instant> ticks = streams.ticks(Duration.ofSeconds(1));
        StreamHandle stream = ticks.start("ticks", sink, TOLERANT);
        cluster.advance(Duration.ofSeconds(15));
        stream.pause();

        for (GraphStatus round : Results.await(session.graphs(GraphFilter.ALL))) {
            if (round.state() == GraphStatus.State.CANCELLED) {
                session.delete(round.id());
                assertThatThrownBy(() -> ticks.start("ticks", sink, TOLERANT)).hasMessageContaining("was deleted");
            }
        }

        stream.pause();
        assertThat(stream.status().state()).isEqualTo(StreamStatus.State.FAILED);
        assertThatThrownBy(stream::await).hasMessageContaining("rewind the stream, or delete it");
        Kept again = Kept.fresh();
        ticks.rewind("ticks", session.now().minusSeconds(10), again, TO_THE_END).await();
        assertThat(again.records()).hasSize(11);
    }

    @Test
    void oneKeyWithAllRecordsIsRightOverManyRoundsOfWhichFewAreKept() throws IOException {
        Folder folder = folder(
                        "in",
                        List.of(LongStream.range(0, 4_000)
                                .mapToObj(n -> Click.at("a", 5 * n, 1))
                                .toList()))
                .withBatchBytes(1);

        List<Object> sums = all(
                clicks(folder)
                        .keyBy(Click::user)
                        .reduce(Windows.tumbling(Duration.ofSeconds(5)), Click::cents, Long::sum)
                        .map(Window::value),
                TO_THE_END);

        assertThat(sums).containsExactly(1_000L, 1_000L, 1_000L, 1_000L);
        assertThat(Results.await(session.graphs()))
                .hasSizeLessThan(3)
                .last()
                .matches(round -> round.id().value().matches(".*\\.0{9}[4-9]"));
    }
}

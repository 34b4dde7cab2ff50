package io.akkord.stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.bag.Bags;
import io.akkord.stream.connect.Source;
import io.akkord.stream.file.Folder;
import io.akkord.stream.file.JsonFiles;
import io.akkord.stream.value.Window;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A stream that goes back gives what it gave. */
public class RewindTest extends StreamFixture {

    private static final int CLICKS = 2_000;
    private static final StreamOptions OPTIONS = TO_THE_END.withMaxOutOfOrderness(Duration.ofSeconds(2));

    /** Two files with a click a second, out of order by more than is allowed. */
    private Folder clicks() throws IOException {
        SplittableRandom random = new SplittableRandom(3);
        return folder(
                        "clicks",
                        Stream.generate(() -> LongStream.range(0, CLICKS / 2)
                                        .mapToObj(n -> Click.at(
                                                "u" + random.nextInt(20), n * 1_000 - random.nextInt(4_000), n))
                                        .toList())
                                .limit(2)
                                .toList())
                .withBatchBytes(2_048);
    }

    private RecordStream<Window<String, Long>> sums(Source source, Windows windows) {
        return clicks(source).keyBy(Click::user).reduce(windows, Click::cents, Long::sum);
    }

    /** Gives how many records it has read for that. */
    private static long assertGivesAgain(RecordStream<Window<String, Long>> stream, int... seconds) {
        Kept first = Kept.fresh();
        stream.start(first.name(), first, OPTIONS).await();
        long read = 0;
        for (int second : seconds) {
            Instant time = Instant.ofEpochSecond(second);
            Kept again = Kept.fresh();
            read = stream.rewind(first.name(), time, again, OPTIONS).await().read();
            assertThat(again.records())
                    .as("from %s", time)
                    .isNotEmpty()
                    .containsExactlyInAnyOrderElementsOf(first.records().stream()
                            .filter(window -> ((Window<?, ?>) window).end().isAfter(time))
                            .toList());
        }
        return read;
    }

    @Test
    void theWindowsBehindTheTimeAreWholeAndLittleIsReadForThem() throws IOException {
        assertThat(assertGivesAgain(
                        sums(clicks(), Windows.sliding(Duration.ofSeconds(60), Duration.ofSeconds(20))), 511, 7, 913))
                .isLessThan(CLICKS / 3);
    }

    @Test
    void windowsOfWindowsReachFurtherBack() throws IOException {
        assertGivesAgain(
                sums(clicks(), Windows.tumbling(Duration.ofSeconds(90)))
                        .keyBy(Window::key)
                        .reduce(Windows.tumbling(Duration.ofSeconds(70)), Window::value, Long::sum),
                975,
                400);
    }

    @Test
    void sessionsAreReadFromTheBegin() throws IOException {
        assertThat(assertGivesAgain(sums(clicks(), Windows.sessions(Duration.ofSeconds(40))), 900))
                .isEqualTo(CLICKS);
    }

    @Test
    void aRecordBeforeTheTimeThatComesForTheFirstTimeIsLateAndNotLost() throws IOException {
        RecordStream<Long> cents = clicks(
                        folder("few", List.of(List.of(Click.at("a", 1_000, 1), Click.at("a", 5_000, 2)))))
                .map(Click::cents);
        cents.start("few", Kept.fresh(), TO_THE_END).await();
        Files.writeString(
                directory.resolve("few/0.jsonl"),
                Click.at("a", 2_000, 3).json() + Click.at("a", 6_000, 4).json(),
                StandardOpenOption.APPEND);
        Kept again = Kept.fresh();

        StreamStatus end =
                cents.rewind("few", Instant.ofEpochSecond(5), again, TO_THE_END).await();

        assertThat(again.records()).containsExactly(2L, 4L);
        assertThat(end.late()).isEqualTo(1);
    }

    @Test
    void aFileThatCameBehindTheWatermarkIsTakenIn() throws IOException {
        RecordStream<Long> sums = sums(
                        folder("few", List.of(List.of(Click.at("a", 5_000, 1), Click.at("a", 60_000, 2)))),
                        Windows.tumbling(Duration.ofSeconds(10)))
                .map(Window::value);
        StreamHandle stream = sums.start("few", Kept.fresh(), TOLERANT);
        Files.writeString(
                directory.resolve("few/1.jsonl"), Click.at("a", 6_000, 40).json());
        cluster.advance(Duration.ofSeconds(15));
        assertThat(stream.status().late()).isEqualTo(1);
        Kept again = Kept.fresh();

        sums.rewind("few", Instant.EPOCH, again, TO_THE_END).await();

        assertThat(again.records()).containsExactly(41L, 2L);
    }

    @Test
    void textHasNoTimesToGoBackTo() {
        assertThatThrownBy(() -> streams.text(Folder.of("logs")).rewind("logs", Instant.EPOCH, Kept.fresh(), OPTIONS))
                .hasMessageContaining("use json or read");
    }

    @Test
    void aStreamThatCannotGoBackIsLeftAlone() throws IOException {
        RecordStream<?> sums = sums(clicks(), Windows.tumbling(Duration.ofSeconds(10)));
        Kept sink = Kept.fresh();
        assertThatThrownBy(() -> sums.rewind("sums", Instant.EPOCH, sink, OPTIONS))
                .hasMessageContaining("nothing to rewind");
        StreamHandle stream = sums.start("sums", sink, TOLERANT.every(Duration.ofMinutes(10)));
        cluster.advance(Duration.ofMinutes(30));

        assertThatThrownBy(() -> sums.rewind("sums", Instant.ofEpochSecond(2_000), sink, OPTIONS))
                .hasMessageContaining("its watermark has only reached 1970-01-01T00:16:");
        Files.delete(directory.resolve("clicks/1.jsonl"));
        assertThatThrownBy(() -> sums.rewind("sums", Instant.ofEpochSecond(500), sink, OPTIONS))
                .hasMessageContainingAll("is not rewound", "1.jsonl is gone");
        cluster.advance(Duration.ofHours(25));
        assertThatThrownBy(() -> sums.rewind("sums", Instant.ofEpochSecond(500), sink, OPTIONS))
                .hasMessageContaining("files with records up to 1970-01-01T00:16:");

        assertThat(stream.status())
                .extracting(StreamStatus::state, StreamStatus::read)
                .containsExactly(StreamStatus.State.RUNNING, (long) CLICKS);
    }

    @Test
    void aRewindIntoASinkThatOnlyAppendsNeedsAnEmptySinkOrAnAcceptance() {
        String out = directory.resolve("out").toString();
        String other = directory.resolve("other").toString();
        RecordStream<Long> sums = windowSums(clicks(Feed.of(Click.at("a", 0, 1), Click.at("a", 5_000, 2))), 1_000);
        StreamHandle stream = sums.start("appending", JsonFiles.in(out), TO_THE_END);
        stream.await();

        assertThatThrownBy(() -> stream.rewind(Instant.EPOCH))
                .hasMessageContainingAll("only appends", "rewindAcceptingDuplicates");
        assertThatThrownBy(() -> sums.rewind("appending", Instant.EPOCH, JsonFiles.in(out), TO_THE_END))
                .hasMessageContaining("only appends");
        sums.rewind("appending", Instant.EPOCH, JsonFiles.in(other), TO_THE_END).await();
        stream.rewindAcceptingDuplicates(Instant.EPOCH);
        stream.await();

        assertThat(Bags.in(session).lines(out).toList()).containsExactly("1", "2");
        assertThat(Bags.in(session).lines(other).toList()).containsExactly("1", "2", "1", "2");
    }
}

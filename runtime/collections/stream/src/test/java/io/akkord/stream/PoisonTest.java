package io.akkord.stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.GraphNotFoundException;
import io.akkord.bag.Bags;
import io.akkord.stream.connect.Sink;
import io.akkord.stream.file.Folder;
import io.akkord.stream.file.JsonFiles;
import io.akkord.stream.value.SetAside;
import io.akkord.stream.value.Window;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Records that do not count, and streams that go on behind a failure. */
public class PoisonTest extends StreamFixture {

    private static final Windows SECONDS = Windows.tumbling(Duration.ofSeconds(1));

    public static long picky(Click click) {
        if (click.cents() == 777) {
            throw new ArithmeticException("unlucky");
        }
        return click.cents();
    }

    private Folder thousandClicks() throws IOException {
        return folder(
                        "in",
                        List.of(LongStream.range(0, 1000)
                                .mapToObj(n -> Click.at("a", 10 * n, n))
                                .toList()))
                .withBatchBytes(1);
    }

    @Test
    void whatCannotBeReadFailsOrIsOfAClockThatJumpedOrLateIsSetAsideWithItsOffset() throws IOException {
        String first = Click.at("a", 5_000, 1).json();
        Files.writeString(
                Files.createDirectory(directory.resolve("in")).resolve("a.jsonl"),
                first + "{\"user\": 7\n" + Click.at("a", 5_001, 777).json()
                        + new Click("a", Instant.parse("2999-01-01T00:00:00Z"), 2).json()
                        + Click.at("a", 10, 3).json() + Click.at("a", 5_002, 4).json());
        Kept sink = Kept.fresh();
        Kept aside = Kept.fresh();

        StreamStatus status = clicks(Folder.of(directory.resolve("in").toString()))
                .keyBy(Click::user)
                .reduce(SECONDS, PoisonTest::picky, Long::sum)
                .map(Window::value)
                .start("s", sink, TO_THE_END.skippingPoison().withDeadLetterSink(aside))
                .await();

        assertThat(sink.records()).containsExactly(5L);
        assertThat(List.of(status.read(), status.written(), status.late(), status.poison()))
                .containsExactly(6L, 1L, 1L, 3L);
        List<SetAside> records =
                aside.records().stream().map(SetAside.class::cast).toList();
        assertThat(records.get(0).offset()).isEqualTo(first.length());
        assertThat(records.get(0).split()).endsWith("a.jsonl");
        assertThat(records.toString()).containsSubsequence("field user", "unlucky", "2999", "LATE", "4991 ms");
    }

    @Test
    void aStreamThatFailedNamesTheRecordAndGoesOnWithOtherCodeAndLatenessAsIfNothingHadHappened() throws IOException {
        Folder folder = thousandClicks();
        Kept sink = Kept.fresh();
        StreamHandle stream = clicks(folder)
                .keyBy(Click::user)
                .reduce(SECONDS, PoisonTest::picky, Long::sum)
                .start("s", sink, TO_THE_END.withMaxOutOfOrderness(Duration.ofSeconds(2)));

        assertThatThrownBy(stream::await).hasMessageContainingAll("0.jsonl, offset", "unlucky", "skippingPoison");
        assertThat(stream.status().state()).isEqualTo(StreamStatus.State.FAILED);
        assertThat(sink.records()).hasSizeBetween(1, 7);

        RecordStream<Window<String, Long>> mended =
                clicks(folder.withBatchBytes(5000)).keyBy(Click::user).reduce(SECONDS, Click::cents, Long::sum);
        assertThat(mended.start("s", sink, TO_THE_END).await().read()).isEqualTo(1000);
        assertThat(sink.records()).hasSize(10).isEqualTo(all(mended, TO_THE_END));
    }

    @Test
    void aFileThatGoesBeforeItIsReadToItsEndIsNamed() throws IOException {
        String file = directory.resolve("in/0.jsonl").toString();
        Sink<Click> deleting = Sink.calling((token, clicks) -> Files.deleteIfExists(Path.of(file)));

        assertThatThrownBy(clicks(thousandClicks()).start("s", deleting, TO_THE_END)::await)
                .hasMessageContaining("0.jsonl is gone");
    }

    @Test
    void aProgramThatDoesNotFitIsToldWhyAndOneThatHasEndedStaysSo() throws IOException {
        Folder folder = thousandClicks();
        KeyedStream<String, Click> byUser = clicks(folder).keyBy(Click::user);
        Kept sink = Kept.fresh();
        StreamHandle stream = byUser.reduce(SECONDS, Click::cents, Long::sum).start("s", sink, TO_THE_END);
        stream.await();

        assertThatThrownBy(() -> byUser.reduce(Windows.sessions(Duration.ofSeconds(1)), Click::cents, Long::sum)
                        .start("s", sink, TOLERANT))
                .hasMessageContainingAll("windows of 1000 ms", "sessions with gaps");
        byUser.reduce(SECONDS, Click::cents, Long::sum)
                .start("s", sink, TO_THE_END)
                .await();
        assertThat(sink.records()).hasSize(10);

        stream.delete();
        assertThatThrownBy(stream::status).isInstanceOf(GraphNotFoundException.class);
    }

    @Test
    void aStreamDoesNotReadWhatItWritesBelowItsInput() throws IOException {
        JsonFiles out = JsonFiles.in(directory.resolve("in/out").toString());

        assertThat(clicks(thousandClicks().withBatchBytes(20_000))
                        .start("s", out, TO_THE_END)
                        .await()
                        .read())
                .isEqualTo(1000);
    }

    @Test
    void filesThatAreWrittenAreReadByBags() throws IOException {
        String out = directory.resolve("out").toString();
        clicks(thousandClicks().withBatchBytes(20_000))
                .start("s", JsonFiles.in(out), TO_THE_END)
                .await();

        assertThat(Bags.in(session)
                        .jsonLines(out, Click.class)
                        .map(Click::cents)
                        .toList())
                .isEqualTo(LongStream.range(0, 1000).boxed().toList());
    }
}

package io.akkord.stream;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.bag.Bags;
import io.akkord.stream.file.Folder;
import io.akkord.stream.file.JsonFiles;
import io.akkord.stream.file.WholeFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

/** Streams whose records are whole files. */
public class WholeFileStreamsTest extends StreamFixture {

    private WholeFiles source() {
        return Folder.of(directory.toString()).wholeFiles();
    }

    private Path write(String name, long second, int size) throws IOException {
        return Files.setLastModifiedTime(
                Files.write(directory.resolve(name), new byte[size]), FileTime.fromMillis(second * 1000));
    }

    /** Each file is a click of one cent at its modification time. */
    private RecordStream<Click> arrivals() {
        return streams.records(source(), file -> new Click("a", file.timestamp().orElseThrow(), 1), Click::time);
    }

    @Test
    void aRecordHasThePathTheStoredBytesAndTheModificationTime() throws Exception {
        Files.write(directory.resolve("a {1}%20.gz"), new byte[] {31, -117, 10, 0});
        write("empty", 7, 0);
        String folder = source().folder().path();

        assertThat(all(streams.files(source()).map(file -> file.url() + Arrays.toString(file.bytes())), TO_THE_END))
                .containsExactly(folder + "/empty[]", folder + "/a {1}%20.gz[31, -117, 10, 0]");
        assertThat(all(streams.read(source(), bytes -> bytes.length, size -> Instant.EPOCH), TO_THE_END))
                .containsExactly(0, 4);
        assertThat(all(streams.records(source(), file -> new String(file.key(), UTF_8) + file.timestamp()), TO_THE_END))
                .contains(folder + "/emptyOptional[1970-01-01T00:00:07Z]");
    }

    @Test
    void eachRunOfAPeriodicJobReadsWhatHasArrivedButNotItsOwnOutput() throws Exception {
        for (int run = 1; run <= 3; run++) {
            write("photo" + run, run, run);
            streams.files(source())
                    .map(file -> file.bytes().length)
                    .start("sizes", JsonFiles.in(directory + "/out"), TOLERANT.availableNow())
                    .await();
            assertThat(Bags.in(session).lines(directory + "/out").count()).isEqualTo(run);
        }
    }

    @Test
    void outputBesideTheInputIsRefused() throws Exception {
        write("photo", 1, 1);
        StreamHandle stream = streams.files(source())
                .map(file -> file.bytes().length)
                .start("sizes", JsonFiles.in(directory + "/"), TOLERANT.availableNow());
        assertThatThrownBy(() -> {
                    stream.await();
                    stream.resume();
                    stream.await();
                })
                .hasMessageContaining("may be its own output");
    }

    @Test
    void windowsCloseWhileFilesKeepArrivingAndWaitForAFileThatIsOvertaken() throws Exception {
        Kept sink = Kept.fresh();
        windowSums(arrivals(), 8_000).start("counts", sink, TOLERANT.every(Duration.ofSeconds(4)));
        for (int second = 0; second < 88; second += 4) {
            write("photo" + second, second, second == 8 ? 4096 : 1);
            pass(4);
        }
        assertThat(sink.records()).hasSizeGreaterThan(7).containsOnly(2L);
    }

    @Test
    void aFileThatChangesUnderItsBatchFailsTheStreamWhichContinuesWithoutAcceptingALoss() throws Exception {
        write("a", 1, 1);
        String other = write("b", 2, 2).toString();
        Kept sink = Kept.fresh();
        StreamHandle stream = streams.files(source())
                .map(file -> {
                    if (Files.size(Path.of(other)) == 2) {
                        Files.write(Path.of(other), new byte[3]);
                    }
                    return file.bytes().length;
                })
                .start("sizes", sink, TO_THE_END.withParallelism(1));
        assertThatThrownBy(stream::await).hasMessageContaining("b was changed or removed");

        stream.resume();
        stream.await();
        assertThat(sink.records()).containsExactly(1, 3);
    }

    @Test
    void aRewindReadsFilesAgainUnlessItNeedsAVersionThatIsGone() throws Exception {
        write("a", 10, 1);
        write("b", 100, 1);
        Kept sink = Kept.fresh();
        StreamHandle stream = arrivals()
                .map(click -> click.time().getEpochSecond())
                .start("times", sink, TOLERANT.acceptingRepeatedFiles());
        pass(10);
        write("a", 200, 2);
        pass(10);
        stream.rewind(Instant.ofEpochSecond(50));
        pass(10);
        assertThat(sink.records()).containsExactlyInAnyOrder(10L, 100L, 200L, 100L, 200L);

        assertThatThrownBy(() -> {
                    stream.rewind(Instant.EPOCH);
                    stream.await();
                })
                .hasMessageContaining("the rewind needs it as it was");
    }

    @Test
    void aRenamedFileThatWasReadFailsTheStreamUntilItIsAccepted() throws IOException {
        Path in = Files.createDirectories(directory.resolve("copied"));
        Files.writeString(in.resolve("a"), "the same");
        RecordStream<Integer> sizes =
                streams.files(Folder.of(in.toString()).wholeFiles()).map(file -> file.bytes().length);
        Kept kept = Kept.fresh();
        StreamOptions nightly = StreamOptions.DEFAULT.availableNow();
        sizes.start("copies", kept, nightly).await();
        Files.move(in.resolve("a"), in.resolve("b"));

        StreamHandle stream = sizes.start("copies", kept, nightly.acceptingDataLoss());
        assertThatThrownBy(stream::await)
                .hasMessageContainingAll("b seems to be a renamed or copied", "acceptingRepeatedFiles");
        stream.resumeAcceptingDataLoss();
        stream.await();
        Files.move(in.resolve("b"), in.resolve("c"));
        sizes.start("copies", kept, nightly.acceptingRepeatedFiles()).await();

        assertThat(kept.records()).containsExactly(8, 8, 8);
    }
}

package io.akkord.samples.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.Akkord;
import io.akkord.api.Session;
import io.akkord.bag.Bags;
import io.akkord.stream.StreamHandle;
import io.akkord.stream.StreamOptions;
import io.akkord.stream.Streams;
import io.akkord.stream.file.Folder;
import io.akkord.stream.file.JsonFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(180)
class RestoredStreamTest {
    @TempDir
    private Path directory;

    @Test
    void aSinkThatIsOneNightAheadOfARestoredJournalFailsTheStreamInsteadOfSkippingRecords() throws IOException {
        Path home = directory.resolve("home");
        Path backup = directory.resolve("backup");
        try (Session session = Akkord.local(home)) {
            nightWith(1, session).await();
        }
        try (Stream<Path> files = Files.walk(home)) {
            for (Path file : files.toList()) {
                Files.copy(file, backup.resolve(home.relativize(file)));
            }
        }
        try (Session session = Akkord.local(home)) {
            nightWith(2, session).await();
        }

        try (Session session = Akkord.local(backup)) {
            StreamHandle stream = nightWith(4, session);
            assertThatThrownBy(stream::await).hasMessageContainingAll("after a restore", "--accept-data-loss");

            stream.resumeAcceptingDataLoss();
            stream.await();
            nightWith(8, session).await();
            assertThat(Bags.in(session).lines(directory + "/out").toList()).containsExactly("1", "3", "3", "7", "15");
        }
    }

    /** The program accepts losses of its source, which must not cover duplicates in its sink. */
    private StreamHandle nightWith(long number, Session session) throws IOException {
        Path in = Files.createDirectories(directory.resolve("in"));
        Files.writeString(in.resolve("2020-03-0" + number + ".txt"), number + "\n");
        return Streams.in(session)
                .text(Folder.of(in.toString()))
                .keyBy(line -> "all")
                .<Long>reduce(Duration.ofDays(1), Long::valueOf, Long::sum)
                .map(sum -> sum.second())
                .start(
                        "sums",
                        JsonFiles.in(directory + "/out"),
                        StreamOptions.DEFAULT.availableNow().acceptingDataLoss());
    }
}

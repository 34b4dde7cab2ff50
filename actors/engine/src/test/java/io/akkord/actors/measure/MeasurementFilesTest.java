package io.akkord.actors.measure;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.actors.protocol.AdminReply;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MeasurementFilesTest {

    private static final int LIMIT = 4_000;

    @TempDir
    Path directory;

    private AdminReply.Measurements place = new AdminReply.Measurements("", 0, 0);

    private MeasurementFiles files() {
        return MeasurementFiles.beside(directory.resolve("journal"));
    }

    private static Measurement change(int number) {
        return new Measurement.Change("a:1", number, "b:2", "leaves");
    }

    private List<Measurement> readOn() throws IOException {
        List<Measurement> all = new ArrayList<>();
        do {
            place = files().read(place.file(), place.offset());
            place.lines().lines().forEach(line -> MeasurementLines.parse(line).ifPresent(all::add));
        } while (!place.lines().isEmpty());
        return all;
    }

    @Test
    void aReaderThatKeepsUpGetsEachLineOnceThoughFilesGoAndTheClockGoesBack() throws IOException {
        assertThat(readOn()).isEmpty();
        for (int number = 0; number < 300; number++) {
            files().append(MeasurementLines.line(change(number)), LIMIT, 1_000 - number);
            assertThat(readOn()).containsExactly(change(number));
        }
        assertThat(Stream.of(files().directory().toFile().listFiles())
                        .mapToLong(File::length)
                        .sum())
                .isBetween(LIMIT / 2L, (long) LIMIT);
    }

    @Test
    void aReaderWhoseFileHasGoneGoesOnWithTheOldestThatIsLeft() throws IOException {
        files().append(MeasurementLines.line(change(0)), LIMIT, 1);
        readOn();
        for (int number = 1; number < 300; number++) {
            files().append(MeasurementLines.line(change(number)), LIMIT, number);
        }
        assertThat(readOn()).hasSizeBetween(30, 60).endsWith(change(298), change(299));
    }

    @Test
    void whatIsTornOrOfALaterReleaseIsSkippedAndHalfALineWaitsForItsEnd() throws IOException {
        String line = MeasurementLines.line(change(1));
        files().append("{\"type\":\"sam\n{\"type\":\"gpu\"}\n{\"type\":\"change\"}\n" + line.substring(0, 9), LIMIT, 1);
        assertThat(readOn()).isEmpty();
        files().append(line.substring(9), LIMIT, 2);
        assertThat(readOn()).containsExactly(change(1));
    }
}

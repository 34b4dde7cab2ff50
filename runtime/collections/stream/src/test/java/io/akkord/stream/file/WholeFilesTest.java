package io.akkord.stream.file;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.storage.internal.testkit.Warnings;
import io.akkord.stream.connect.Range;
import io.akkord.stream.value.StreamException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A folder into which whole files are copied, with a clock that the test moves. */
class WholeFilesTest {

    private Path directory;
    private WholeFiles source;
    private SourceReader reader;

    @BeforeEach
    void watch(@TempDir Path temporary) throws IOException {
        directory = Files.createDirectory(temporary.resolve("in"));
        source = Folder.of(directory.toString()).wholeFiles();
        reader = new SourceReader(source);
    }

    private Path write(String name, String text) throws IOException {
        Files.createDirectories(directory.resolve(name).getParent());
        return Files.writeString(directory.resolve(name), text);
    }

    private List<String> settled() throws Exception {
        assertThat(reader.after(0)).isEmpty();
        return reader.after(5);
    }

    @Test
    void aSlowCopyIsDeliveredOnceAndWholeEvenIfItsModificationTimeIsOld() throws Exception {
        Path file = write("a.jpg", "one\n");
        for (int part = 0; part < 3; part++) {
            Files.setLastModifiedTime(Files.writeString(file, "more\n", APPEND), FileTime.fromMillis(0));
            assertThat(reader.after(4)).isEmpty();
        }
        assertThat(reader.after(5)).containsExactly("one\nmore\nmore\nmore\n");
        assertThat(reader.after(600)).isEmpty();
    }

    @Test
    void anEmptyFileAndOneThatEndsWithABufferWaitLonger() throws Exception {
        write("empty", "");
        Path stalled = write("stalled", "x".repeat(4096));
        assertThat(settled()).isEmpty();
        assertThat(reader.after(50)).isEmpty();
        Files.writeString(stalled, "end", APPEND);
        assertThat(settled()).containsExactlyInAnyOrder("", "x".repeat(4096) + "end");
    }

    @Test
    void draftsAndHiddenFilesAreLeftOutButTheNamesOfCamerasAreNot() throws Exception {
        for (String name : List.of(
                "a.tmp", "a.PART", "a.crdownload", "a._COPYING_", ".a", "a.download/a", "_done/a", "_SUCCESS")) {
            write(name, name);
        }
        write("_DSC0001.JPG", "camera");
        write("day/a.part.jpg", "below");
        assertThat(settled()).containsExactlyInAnyOrder("camera", "below");

        reader = new SourceReader(source.folder().matching("*.tmp").wholeFiles());
        assertThat(settled()).containsExactly("a.tmp");
    }

    @Test
    void aDeliveredFileComesAgainWhenItChangesAndMayBeRemoved() throws Exception {
        Path file = write("a", "one");
        assertThat(settled()).containsExactly("one");
        Files.setLastModifiedTime(write("a", "two"), FileTime.fromMillis(0));
        assertThat(settled()).containsExactly("two");
        Files.delete(file);
        assertThat(settled()).isEmpty();
        write("a", "three");
        assertThat(settled()).containsExactly("three");
        assertThat(reader.losses).isEmpty();
    }

    @Test
    void aFileThatIsRenamedBeforeItHasSettledIsNoLoss() throws Exception {
        Path draft = write("upload-17", "one");
        reader.after(0);
        Files.move(draft, directory.resolve("a"));
        assertThat(settled()).containsExactly("one");
        assertThat(reader.losses).isEmpty();
        assertThat(reader.lag()).isZero();
    }

    @Test
    void aBatchIsBoundedByBytesAndAFileThatVanishesWhileItWaitsIsALoss() throws Exception {
        reader = new SourceReader(source.withSettleTime(Duration.ZERO).withBatchBytes(25_000));
        for (String name : List.of("a", "b", "c", "d")) {
            write(name, name.repeat(name.equals("d") ? 30_000 : 10_000));
        }
        assertThat(reader.read(reader.plan()))
                .extracting(text -> text.charAt(0))
                .containsExactly('a', 'b');
        Files.delete(directory.resolve("c"));
        assertThat(reader.after(0)).containsExactly("d".repeat(30_000));
        assertThat(reader.losses).singleElement().asString().contains("/c ");
    }

    @Test
    void aWaitingFileMayGrowButIsLostIfItIsReplaced() throws Exception {
        reader = new SourceReader(source.withSettleTime(Duration.ZERO).withBatchBytes(1));
        for (String name : List.of("a", "grown", "replaced")) {
            write(name, "first");
        }
        reader.plan();
        write("grown", "first and more");
        write("replaced", "new");
        assertThat(reader.after(0)).containsExactly("first and more", "new");
        assertThat(reader.losses).singleElement().asString().contains("replaced was replaced");
    }

    @Test
    void aRangeGivesThePlannedVersionOrALossAndWaitsForAFolderThatIsAway() throws Exception {
        Path file = write("a", "one");
        reader = new SourceReader(source.withSettleTime(Duration.ZERO));
        List<Range> planned = reader.plan();

        Path away = Files.move(directory, directory.resolveSibling("away"));
        assertThatThrownBy(() -> reader.read(planned)).isInstanceOf(IOException.class);
        Files.move(away, directory);
        assertThat(reader.read(planned)).containsExactly("one");

        Files.write(file, "more".getBytes(UTF_8), APPEND);
        assertThatThrownBy(() -> reader.read(planned)).hasMessageContaining("a was changed or removed");
        Files.delete(file);
        assertThatThrownBy(() -> reader.read(planned)).hasMessageContaining("a was changed or removed");
    }

    @Test
    void aFileThatIsTooLargeIsNamedAndCanBeMovedAway() throws Exception {
        Path film = directory.resolve("film");
        try (RandomAccessFile sparse = new RandomAccessFile(film.toFile(), "rw")) {
            sparse.setLength((1 << 30) + 1);
        }
        assertThatThrownBy(this::settled)
                .isInstanceOf(StreamException.class)
                .hasMessageContainingAll("film has 1073741825 bytes", "heap");
        Files.delete(film);
        assertThat(settled()).isEmpty();
        assertThat(reader.losses).isEmpty();
    }

    @Test
    void aFileThatIsDeliveredAgainAfterAPauseARenameOrACopyIsReported() throws Exception {
        Path file = write("a", "one");
        assertThat(Warnings.during(this::settled)).isEmpty();
        write("other", "seven");
        write("similar", "two");
        assertThat(Warnings.during(this::settled)).isEmpty();

        Files.writeString(file, " more", APPEND);
        assertThat(Warnings.during(this::settled)).containsOnlyOnce("was delivered before");
        Path renamed = Files.move(file, directory.resolve("b"));
        assertThat(Warnings.during(this::settled)).containsOnlyOnce("/b seems to be a renamed or copied");
        Files.copy(renamed, directory.resolve("c"));
        assertThat(Warnings.during(this::settled)).containsOnlyOnce("/c seems to be a renamed or copied");
    }

    @Test
    void aCopyIsReportedEvenIfItsOriginalIsGone() throws Exception {
        Path file = write("a", "one");
        settled();
        Files.delete(file);
        Files.setLastModifiedTime(write("b", "one"), FileTime.fromMillis(0));

        assertThat(Warnings.during(this::settled)).containsOnlyOnce("/b seems to be a renamed or copied a");
    }

    @Test
    void aFileThatKeepsItsSizeAndTimeComesAgainOnlyIfItsContentHasChanged() throws Exception {
        Path file = write("a", "one");
        assertThat(settled()).containsExactly("one");
        SourceReader.overwriteKeepingTime(file, "one");
        assertThat(settled()).isEmpty();

        SourceReader.overwriteKeepingTime(file, "two");

        assertThat(Warnings.during(() -> assertThat(settled()).containsExactly("two")))
                .containsOnlyOnce("was delivered before");
    }

    @Test
    void aPlannedFileThatIsReplacedWithTheSameSizeAndTimeIsALoss() throws Exception {
        Path file = write("a", "one");
        reader = new SourceReader(source.withSettleTime(Duration.ZERO));
        List<Range> planned = reader.plan();

        SourceReader.overwriteKeepingTime(file, "two");

        assertThatThrownBy(() -> reader.read(planned)).hasMessageContaining("a was changed or removed");
    }
}

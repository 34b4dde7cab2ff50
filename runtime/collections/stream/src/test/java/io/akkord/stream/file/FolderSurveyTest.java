package io.akkord.stream.file;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.storage.internal.testkit.Warnings;
import io.akkord.stream.connect.Range;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.PatternSyntaxException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each line is read once and in order, or the doubt is reported. */
class FolderSurveyTest {

    @TempDir
    Path directory;

    private Folder folder;
    private SourceReader reader;
    private Instant fileTime = Instant.parse("2020-06-01T00:00:00Z");

    @BeforeEach
    void openFolder() {
        folder = Folder.of(directory.toString()).withBatchBytes(1024);
        reader = new SourceReader(folder);
    }

    @AfterEach
    void noOtherLossWasReported() {
        assertThat(reader.losses).isEmpty();
    }

    private void assertReportedOnce(String words) throws Exception {
        reader.after(1);
        reader.after(10);
        assertThat(reader.losses).singleElement().asString().contains(words);
        reader.losses.clear();
    }

    private Path file(String name) {
        return directory.resolve(name);
    }

    private void write(String name, String text, OpenOption... options) throws IOException {
        Files.createDirectories(file(name).getParent());
        fileTime = fileTime.plusSeconds(1);
        Files.setLastModifiedTime(Files.writeString(file(name), text, options), FileTime.from(fileTime));
    }

    private void append(String name, String text) throws IOException {
        write(name, text, StandardOpenOption.APPEND);
    }

    @ParameterizedTest
    @CsvSource({
        "app.log.10 app.log.2 app.log.1 app.log, -1",
        "app.2.log app.1.log app.log, -1",
        "part-9 part-10, -1",
        "2020-03-01.txt 2020-03-02.txt 2020-03-03.txt, -3600",
        "app.log-20200301 app.log-20200302 app.log, -3600",
        "app.log.1 app.log.2 app.log, 3600",
        "mon tue wed thu, 1"
    })
    void aBacklogIsReadOldestFirstEvenWithoutLastLineEnds(String names, long secondsApart) throws Exception {
        List<String> lines = new ArrayList<>();
        for (String name : names.split(" ")) {
            List<String> own =
                    IntStream.range(0, 200).mapToObj(i -> name + " " + i).toList();
            fileTime = fileTime.plusSeconds(secondsApart - 1);
            write(name, String.join("\n", own));
            lines.addAll(own);
        }
        List<String> read = reader.after(0);
        read.addAll(reader.after(10));
        assertThat(read).isEqualTo(lines);
    }

    @Test
    void aLastLineIsLagUntilItsFileRestsAndMustNotBeContinued() throws Exception {
        write("a", "one\ntw");
        assertThat(reader.after(0)).containsExactly("one");
        assertThat(reader.lag()).isEqualTo(2);
        assertThat(reader.after(10)).containsExactly("tw");
        append("a", "o\n");
        assertReportedOnce("was then continued at byte 6");
    }

    @Test
    void theWriterOfAGrowingLogMayPauseForMinutesWithinALine() throws Exception {
        write("a", "one\n");
        reader.after(0);
        append("a", "tw");
        assertThat(reader.after(0)).isEmpty();
        assertThat(reader.after(500)).isEmpty();
        append("a", "o\nthree");
        assertThat(reader.after(0)).containsExactly("two");
        assertThat(reader.after(600)).containsExactly("three");
        append("a", "\nfour\n");
        assertThat(reader.after(0)).containsExactly("four");
    }

    @Test
    void aJsonObjectIsReadAsSoonAsItIsWhole() throws Exception {
        write("a", "{\"a\":{\"b\":\"\\\"}\"}");
        assertThat(reader.after(0)).isEmpty();
        assertThat(reader.after(60)).isEmpty();
        append("a", "}");
        assertThat(reader.after(0)).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"mon.csv", "tue.csv"})
    void anExportWithTheHeaderOfARemovedOneIsReadWhole(String name) throws Exception {
        String header = "h".repeat(2000);
        write("mon.csv", header + "\nmon\n");
        reader.after(0);
        Files.delete(file("mon.csv"));
        write(name, header + "\ntue\nmore\n");
        assertThat(reader.after(0)).containsExactly(header, "tue", "more");
    }

    @Test
    void equalDeliveriesAreEachReadUnlessTheyAlsoHaveOneName() throws Exception {
        write("a", "same\n");
        reader.after(0);
        Files.delete(file("a"));
        write("b", "same\n");
        assertThat(reader.after(0)).containsExactly("same");
        write("c", "same\n");
        assertThat(reader.after(0)).isEmpty();
        Files.delete(file("b"));
        assertThat(reader.after(30)).containsExactly("same");
        write("a", "same\n");
        assertReportedOnce("has reappeared");
    }

    @Test
    void aCopyThatWasReadBeforeItsOriginalIsTruncatedIsReported() throws Exception {
        write("a.log", "one\n");
        write("backup", "one\n");
        reader.after(0);
        write("a.log", "two\n");
        assertReportedOnce("its lines were read twice");
    }

    @Test
    void aCopyThatLacksTheLastLinesIsNotReadAgain() throws Exception {
        write("a.log", "one\n");
        reader.after(0);
        write("backup", "one\n");
        append("a.log", "two\n");
        assertThat(reader.after(0)).containsExactly("two");
        write("a.log", "three\n");
        assertThat(reader.after(0)).containsExactly("three");
        assertThat(reader.after(60)).isEmpty();
    }

    @Test
    void rotationsThatCutOrMayLoseLinesAreReported() throws Exception {
        write("a.log", "one\n");
        reader.after(0);
        write("a.log.1", "one\ntw");
        write("a.log", "o\n");
        assertReportedOnce("in the middle of a line");

        write("a.log", "\0".repeat(50) + "three\n");
        assertReportedOnce("truncated at 50 bytes");

        append("a.log", "four\n");
        reader.after(60);
        write("a.log", "five\n");
        assertReportedOnce("keep rotated files in the folder");
    }

    @Test
    void aBrokenArchiveIsLagAndFinallyAnError() throws Exception {
        write("a.gz", "no gzip");
        reader.after(0);
        assertThat(reader.lag()).isPositive();
        assertThatThrownBy(() -> reader.after(600)).hasMessageContaining("a.gz is damaged");
        Files.delete(file("a.gz"));
        reader.after(0);
        assertThat(reader.lag()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"*, a.txt d/b.txt d/e/c.log", "*.txt, a.txt d/b.txt", "/*, a.txt", "d/*, d/b.txt", "**.log, d/e/c.log"})
    void subfoldersAreReadUnlessTheyAreHiddenOrExcluded(String glob, String expected) throws Exception {
        for (String name : List.of("a.txt", "d/b.txt", "d/e/c.log", "d/_SUCCESS", "_temporary/x.txt", ".git/y.txt")) {
            write(name, name + "\n");
        }
        Files.createSymbolicLink(file("current"), file("a.txt"));
        Files.createSymbolicLink(file("d/loop"), directory);
        assertThat(new SourceReader(folder.matching(glob)).after(0)).containsExactly(expected.split(" "));
    }

    @Test
    void oldAndRotatedFilesAreIdleAndAQuietFolderKeepsItsRanges() throws Exception {
        write("old", "one\n");
        fileTime = fileTime.plusSeconds(60);
        write("a.log", "two\n");
        reader.after(0);
        Files.move(file("a.log"), file("a.log.1"));
        write("a.log", "three\n");
        reader.after(0);
        Map<String, Range> before = Map.copyOf(reader.last());
        reader.after(3600);
        assertThat(reader.last()).isEqualTo(before);
        assertThat(reader.idleFiles()).containsExactly("a.log.1", "old");
    }

    @Test
    void aStoredStreamKeepsItsOffsetsAndIsAskedAboutSubfoldersThatItHasNeverRead() throws Exception {
        Range stored = new Range(
                "s",
                0,
                4,
                4,
                "4\n" + Fingerprint.checksum("one\n".getBytes(UTF_8), 4) + "\n2020-01-01T00:00:00Z\na.log");
        write("renamed", "one\ntwo\n");
        write("done/old", "zero\n");
        assertThat(reader.read(List.of(stored))).containsExactly("one");
        reader.last().put("s", stored);
        assertThatThrownBy(reader::plan).hasMessageContaining("matching(\"/*\")");

        reader = new SourceReader(folder.matching("/*"));
        reader.last().put("s", stored);
        assertThat(reader.after(0)).containsExactly("two");
    }

    @Test
    void manyFilesAreOneBatchThatIsReadWithoutListingTheFolderAgain() throws Exception {
        List<String> names = IntStream.range(0, 100).mapToObj(i -> "f" + i).toList();
        for (String name : names) {
            write(name, name + "\n");
        }
        List<Range> batch = reader.plan();
        // Every listing fails with a malformed pattern.
        SourceReader unlistable = new SourceReader(folder.matching("["));

        assertThatThrownBy(unlistable::plan).isInstanceOf(PatternSyntaxException.class);
        assertThat(unlistable.read(batch)).isEqualTo(names);
    }

    @Test
    void aCopyThatIsReadAsSeparateInputIsReported() throws Exception {
        write("app.log", "one\n");
        reader.after(1);
        write("backup.log", "one\n");
        reader.after(1);

        assertThat(Warnings.during(() -> assertThat(reader.after(60)).containsExactly("one")))
                .containsOnlyOnce("backup.log seems to be a renamed or copied");
    }
}

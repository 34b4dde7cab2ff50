package io.akkord.stream.table;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.storage.internal.testkit.Warnings;
import io.akkord.stream.connect.Range;
import io.akkord.stream.file.SourceReader;
import io.akkord.table.format.CsvOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CsvFilesTest {

    @TempDir
    Path folder;

    private final Map<String, Range> last = new TreeMap<>();

    private List<String> nextBatch() throws Exception {
        CsvFiles source = CsvFiles.in(folder + "/*.csv");
        List<String> records = new ArrayList<>();
        for (Range range : source.survey(last, false)) {
            if (range.to() > range.from()) {
                source.read(range, (offset, json) -> records.add(offset + " " + new String(json, UTF_8)));
            }
            last.put(range.split(), range);
        }
        return records;
    }

    @Test
    void aFileIsReadOnceItRestsAndMustNotChangeAfterwards() throws Exception {
        assertThat(nextBatch()).isEmpty();
        Path file = Files.writeString(folder.resolve("a.csv"), "name,n\n\"a\nb\",1");
        assertThat(nextBatch()).isEmpty();
        Files.writeString(file, "2\n", StandardOpenOption.APPEND);
        assertThat(nextBatch()).isEmpty();
        assertThat(nextBatch()).containsExactly("0 {\"name\":\"a\\nb\",\"n\":12}");
        assertThat(nextBatch()).isEmpty();

        Files.writeString(file, "c,3\n", StandardOpenOption.APPEND);
        assertThatThrownBy(this::nextBatch).hasMessageContaining("a.csv has changed");
    }

    @Test
    void aRestingFileIsLagAndAChangeCanBeAcceptedAsALoss() throws Exception {
        SourceReader reader = new SourceReader(CsvFiles.in(folder.toString()));
        Path draft = Files.writeString(folder.resolve("a.part"), "n\n1\n");
        assertThat(reader.after(0)).isEmpty();
        assertThat(reader.lag()).isPositive();
        Path file = Files.move(draft, folder.resolve("a.csv"));
        assertThat(reader.after(1)).isEmpty();
        assertThat(reader.after(1)).containsExactly("{\"n\":1}");
        assertThat(reader.idleFiles()).containsExactly("a.csv");

        Files.writeString(file, "n\n1\n2\n");
        assertThat(reader.after(1)).isEmpty();
        assertThat(reader.after(1)).isEmpty();
        assertThat(reader.losses).singleElement().asString().contains("a.csv has changed");
    }

    @Test
    void aLargeFileIsCutIntoBatchesThatHaveEachRowOnce() throws Exception {
        String padding = " ".repeat(40);
        Files.writeString(
                folder.resolve("a.csv"),
                IntStream.range(0, 110_000).mapToObj(i -> i + padding).collect(Collectors.joining("\n", "n\n", "")));
        List<String> expected = IntStream.range(0, 110_000)
                .mapToObj(i -> i + " {\"n\":" + i + "}")
                .toList();

        assertThat(nextBatch()).isEmpty();
        assertThat(nextBatch()).isEqualTo(expected.subList(0, 100_000));
        assertThat(nextBatch()).isEqualTo(expected.subList(100_000, 110_000));
    }

    @Test
    void aBadRowRefusesItsFileOrIsCountedInTheLog() throws IOException {
        Files.writeString(folder.resolve("a.csv"), "a,b\n1,2\n3,4,5\n6,7\n");
        assertThatThrownBy(() -> CsvFiles.in(folder.toString()).survey(last, true))
                .hasMessageContaining("a.csv, row 3");

        List<String> warnings = new ArrayList<>();
        Logger log = Logger.getLogger(CsvFiles.class.getName());
        log.setFilter(record -> !warnings.add(record.getMessage()));
        try {
            assertThat(CsvFiles.in(folder.toString(), CsvOptions.DEFAULT.with("ignore_errors", true))
                            .survey(last, true))
                    .extracting(Range::end)
                    .containsExactly(2L);
        } finally {
            log.setFilter(null);
        }
        assertThat(warnings).anyMatch(warning -> warning.contains("skips 1 of its rows"));
    }

    @Test
    void aRenamedFileThatIsReadAgainIsReported() throws Exception {
        SourceReader reader = new SourceReader(CsvFiles.in(folder.toString()));
        Path file = Files.writeString(folder.resolve("a.csv"), "n\n1\n");
        reader.after(0);
        assertThat(reader.after(1)).hasSize(1);
        Files.move(file, folder.resolve("b.csv"));

        assertThat(Warnings.during(() -> {
                    reader.after(1);
                    assertThat(reader.after(1)).hasSize(1);
                }))
                .containsOnlyOnce("b.csv seems to be a renamed or copied");
    }

    @Test
    void aCopyIsReportedButAnotherFileOfTheSameSizeIsNot() throws Exception {
        SourceReader reader = new SourceReader(CsvFiles.in(folder.toString()));
        Path file = Files.writeString(folder.resolve("a.csv"), "n\n1\n");
        reader.after(0);
        reader.after(1);
        Files.copy(file, folder.resolve("b.csv"));
        Files.setLastModifiedTime(
                Files.writeString(folder.resolve("c.csv"), "n\n2\n"), Files.getLastModifiedTime(file));

        assertThat(Warnings.during(() -> {
                    reader.after(1);
                    assertThat(reader.after(1)).hasSize(2);
                }))
                .containsOnlyOnce("seems to be a renamed or copied")
                .contains("b.csv seems");
    }

    @Test
    void aFileThatKeepsItsSizeAndTimeIsALossOnlyIfItsContentHasChanged() throws Exception {
        SourceReader reader = new SourceReader(CsvFiles.in(folder.toString()));
        Path file = Files.writeString(folder.resolve("a.csv"), "n\n1\n");
        reader.after(0);
        reader.after(1);
        SourceReader.overwriteKeepingTime(file, "n\n1\n");
        assertThat(reader.after(1)).isEmpty();
        assertThat(reader.losses).isEmpty();

        SourceReader.overwriteKeepingTime(file, "n\n2\n");

        assertThat(reader.after(1)).isEmpty();
        assertThat(reader.after(1)).isEmpty();
        assertThat(reader.losses).singleElement().asString().contains("a.csv has changed");
    }
}

package io.akkord.stream;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.stream.connect.Source;
import io.akkord.stream.file.Folder;
import io.akkord.stream.table.CsvFiles;
import io.akkord.table.format.CsvOptions;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The files of a folder that are not UTF-8. */
class EncodingsTest extends StreamFixture {
    private static final Charset BALTIC = Charset.forName("windows-1257");
    private static final StreamOptions NIGHTLY = TOLERANT.availableNow().skippingPoison();

    private final Kept sink = Kept.fresh();

    private Folder append(String file, byte[] bytes) throws IOException {
        Files.write(directory.resolve(file), bytes, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        return Folder.of(directory.toString());
    }

    private StreamHandle sums(Source source) {
        return runningSums(clicks(source)).start("s", sink, NIGHTLY);
    }

    @ParameterizedTest
    @ValueSource(strings = {"windows-1257", "UTF-16LE", "UTF-16BE"})
    void aFileInAnotherEncodingIsNotSkippedAndItsStreamGoesOnOnceThatIsNamed(String name) throws IOException {
        Charset charset = Charset.forName(name);
        Folder folder = append("a", ("\uFEFF" + Click.at("Rīga", 1, 1).json()).getBytes(UTF_8));
        sums(folder).await();
        append("b", Click.at("Rīga", 2, 2).json().getBytes(charset));

        assertThatThrownBy(sums(folder)::await)
                .hasMessageContainingAll(directory.resolve("b").toString(), "line 1, character", "withEncoding");

        assertThat(sums(folder.withEncoding(charset)).await().poison()).isZero();
        assertThat(sink.records()).containsExactly(1L, 3L);
    }

    @ParameterizedTest
    @ValueSource(strings = {"GBK", "Shift_JIS", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
    void batchesAreCutBetweenTheLinesOfTheNamedEncoding(String name) throws IOException {
        List<String> lines = List.of("一上", "不", "a上不", "表");
        Charset charset = Charset.forName(name);
        Folder folder = append("a", (String.join("\n", lines) + "\n").getBytes(charset));

        assertThat(all(streams.text(folder.withEncoding(charset).withBatchBytes(1)), TO_THE_END))
                .isEqualTo(lines);
    }

    @Test
    void damagedLinesArePoisonIfUtf8IsNamed() throws IOException {
        Folder folder = append("a", "one\nRīga\ntwo\n".getBytes(BALTIC));

        assertThat(all(streams.text(folder.withEncoding(UTF_8)), TO_THE_END.skippingPoison()))
                .containsExactly("one", "two");
    }

    @Test
    void utf16IsNotReadInAnEncodingOfSingleBytes() throws IOException {
        Folder folder = append("a", "one\n".getBytes(UTF_16LE)).withEncoding(BALTIC);

        assertThatThrownBy(() -> all(streams.text(folder), TO_THE_END)).hasMessageContaining("is not windows-1257");
    }

    @Test
    void aCharsetWithoutKnownLineEndsIsRefused() {
        assertThatThrownBy(() -> Folder.of("logs").withEncoding(UTF_16)).hasMessageContaining("UTF-16LE");
    }

    @Test
    void sourcesOfOneFolderKeepTheirOffsetsIfTheyGetAnEncodingAndChangePlaces() throws IOException {
        append("a", "one\n".getBytes(UTF_8));
        Folder folder = append("b", "two\n".getBytes(UTF_8));
        streams.text(folder.matching("a"))
                .union(streams.text(folder.matching("b")))
                .start("s", sink, NIGHTLY)
                .await();
        append("b", "Rīga\n".getBytes(BALTIC));

        streams.text(folder.matching("b").withEncoding(BALTIC))
                .union(streams.text(folder.matching("a").withEncoding(UTF_8)))
                .start("s", sink, NIGHTLY)
                .await();

        assertThat(sink.records()).containsExactlyInAnyOrder("one", "two", "Rīga");
    }

    @Test
    void aCsvFileInAnotherEncodingIsNotSkippedAndItsStreamGoesOnOnceThatIsNamed() throws IOException {
        String rows = "user,time,cents\nRīga,1970-01-01T00:00:0%1$dZ,%1$d\n";
        append("a.csv", ("\uFEFF" + rows.formatted(1)).getBytes(UTF_8));
        sums(CsvFiles.in(directory.toString())).await();
        append("b.csv", rows.formatted(2).getBytes(BALTIC));

        assertThatThrownBy(sums(CsvFiles.in(directory.toString()))::await).hasMessageContainingAll("b.csv", "encoding");

        sums(CsvFiles.in(directory.toString(), CsvOptions.DEFAULT.withEncoding(BALTIC.name())))
                .await();
        assertThat(sink.records()).containsExactly(1L, 3L);
    }
}

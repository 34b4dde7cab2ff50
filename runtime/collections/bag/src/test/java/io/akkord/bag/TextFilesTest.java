package io.akkord.bag;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.Task;
import io.akkord.storage.Compression;
import io.akkord.storage.StoredFile;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TextFilesTest extends InlineBags {
    private static final List<String> PIECES = List.of("\n", "\r\n", "\r", "a", "bc", "é", "😀", "\uFFFD");

    private static String text(long seed, int pieces) {
        return new SplittableRandom(seed)
                .ints(pieces, 0, PIECES.size())
                .mapToObj(PIECES::get)
                .collect(Collectors.joining());
    }

    @Test
    void eachLineIsReadOnceWhereverAFileIsCut() throws IOException {
        for (int seed = 0; seed < 40; seed++) {
            String text = text(seed, seed);
            String file = file("a" + seed, (seed % 3 == 0 ? "\uFEFF" : "") + text);

            assertThat(bags.withPartitionBytes(seed % 7 + 1).lines(file).toList())
                    .as("seed " + seed)
                    .isEqualTo(text.lines().toList());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE"})
    void aByteOrderMarkSaysTheEncoding(String charset) throws IOException {
        String text = "x".repeat(65_535) + "\r\n" + text(1, 40_000);
        String file = file("a", ("\uFEFF" + text).getBytes(charset));

        assertThat(bags.withPartitionBytes(50_000).lines(file, ISO_8859_1).toList())
                .isEqualTo(text.lines().toList());
    }

    @Test
    void badBytesAreNamedWithFileAndLine() throws IOException {
        String latin = file("latin", ("tea\r\n".repeat(19_999) + "café\n").getBytes(ISO_8859_1));
        String cut = file("cut", Arrays.copyOf("\uFEFFa\nbc".getBytes(UTF_16LE), 9));

        assertThat(failureOf(bags.withPartitionBytes(30_000).lines(latin)))
                .hasMessageStartingWith(latin + ", line 20000: character 4 is not UTF-8");
        assertThat(bags.lines(latin, ISO_8859_1).toList()).endsWith("café");
        assertThat(failureOf(bags.lines(cut))).hasMessageContaining("line 2: character 2 is not UTF-16LE");
        assertThat(failureOf(bags.lines(file("zeros", new byte[9])))).hasMessageContaining("as binary files");
    }

    @Test
    void smallFilesAreJoinedAndLargeOnesCut() throws IOException {
        assertThat(bags.lines(folder.toString()).frequencies().toList()).isEmpty();
        file("a", "1");
        file("b", "2\n");
        file("c", "333\n444\n");

        assertThat(session.compute(
                        bags.withPartitionBytes(4).lines(folder + "/*").partitions()))
                .hasToString("[[1, 2], [333], [444]]");
        assertThat(bags.files(folder.toString())
                        .map(file -> file.bytes().length)
                        .toList())
                .containsExactly(1, 2, 8);
    }

    @Test
    void aFileThatChangesAfterItsListingIsAnError() throws IOException {
        Task<Long> count = bags.lines(file("a", "1\n")).tasks().count();
        file("a", "1\n2\n");

        assertThatThrownBy(() -> session.compute(count)).hasMessageContaining("changed");
    }

    @Test
    void aFolderIsWrittenCompletelyOrNotAtAll() {
        String out = folder + "/out";
        bags.of(List.of(1, 2)).union(bags.of(List.of(0))).write(Output.text(out).compressed(Compression.GZIP));
        Bag<Integer> read = bags.withPartitionBytes(5).lines(out).map(Integer::parseInt);

        assertThatThrownBy(() -> read.write(Output.text(out))).hasMessageContaining("exists already");
        assertThatThrownBy(() -> read.map(n -> 6 / n).write(Output.text(out).overwrite()))
                .hasCauseInstanceOf(ArithmeticException.class);
        assertThatThrownBy(() -> read.map(n -> "a\nb").write(Output.text(out).overwrite()))
                .hasMessageContaining("contains a line break");
        assertThat(read.map(n -> n + 1).write(Output.text(out).overwrite()))
                .extracting(StoredFile::name)
                .containsExactly("part-00000.txt", "part-00001.txt", "part-00002.txt");
        assertThat(read.toList()).containsExactly(2, 3, 1);
    }

    @Test
    void aBagThatReplacesItsInputKeepsWhatWasAddedAfterTheListing() {
        String out = folder + "/out";
        bags.of(List.of("a")).write(Output.text(out + "/day=1"));
        Task<List<StoredFile>> compaction =
                bags.lines(out).distinct().tasks().write(Output.text(out).overwrite());
        bags.of(List.of("b")).write(Output.text(out + "/day=2"));

        assertThatThrownBy(() -> session.compute(compaction)).hasMessageContaining("another writer");
        assertThat(bags.lines(out).toList()).containsExactly("a", "b");
    }

    @Test
    void anEncodingIsNeverGuessed() throws IOException {
        String file = file("legacy", "Köln\n".getBytes(ISO_8859_1));

        assertThat(failureOf(bags.lines(file)))
                .hasMessageContainingAll(file + " is not UTF-8 at line 1, character 2", "lines() and its charset");
        assertThat(failureOf(bags.lines(file, UTF_8))).hasMessageContaining("line 1: character 2 is not UTF-8");
    }
}

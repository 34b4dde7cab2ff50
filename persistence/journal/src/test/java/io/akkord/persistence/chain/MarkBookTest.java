package io.akkord.persistence.chain;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MarkBookTest {

    private static final int MORE_THAN_A_BOOK = 300;

    @TempDir
    Path directory;

    private static String id(int number) {
        return "graph|g-" + number;
    }

    private void make(int number) {
        try (HighWaterMark file = HighWaterMark.open(directory, id(number))) {
            file.reset(new ChainPosition(number, 7));
        }
    }

    private List<String> files() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }

    @Test
    void manyMarksStandInFewFiles() throws IOException {
        IntStream.range(0, MORE_THAN_A_BOOK).parallel().forEach(this::make);
        assertThat(files()).containsExactly("000001.marks", "000002.marks");
        assertThat(HighWaterMark.ids(directory)).hasSize(MORE_THAN_A_BOOK);
        assertThat(IntStream.range(0, MORE_THAN_A_BOOK))
                .allSatisfy(number ->
                        assertThat(HighWaterMark.read(directory, id(number))).contains(new ChainPosition(number, 7)));
    }

    @Test
    void thePagesOfDeletedMarksAreUsedAgain() throws IOException {
        for (int number = 0; number < MORE_THAN_A_BOOK; number++) {
            make(number);
            HighWaterMark.delete(directory, id(number));
        }
        assertThat(files()).containsExactly("000001.marks");
        assertThat(HighWaterMark.ids(directory)).isEmpty();
    }

    @Test
    void aMarkOfAnEarlierVersionHasAFileOfItsOwnUntilItIsMadeAnew() throws IOException {
        Path own = directory.resolve("graph%7Cg-1.mark");
        Files.write(own, HighWaterMarkSlot.bytes(new ChainPosition(4, 5), id(1)).array());
        try (HighWaterMark file = HighWaterMark.open(directory, id(1))) {
            assertThat(file.read()).contains(new ChainPosition(4, 5));
            file.write(5, 6);
        }
        assertThat(files()).containsExactly("graph%7Cg-1.mark");
        try (HighWaterMark file = HighWaterMark.open(directory, id(1))) {
            assertThat(file.read()).contains(new ChainPosition(5, 6));
            file.reset(new ChainPosition(6, 7));
        }
        assertThat(HighWaterMark.read(directory, id(1))).contains(new ChainPosition(6, 7));
        assertThat(files()).containsExactly("000001.marks");
    }
}

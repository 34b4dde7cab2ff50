package io.akkord.persistence.manage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.AkkordException;
import io.akkord.persistence.manage.GraphArchive.StoredResult;
import io.akkord.persistence.store.Series;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GraphArchiveTest {

    private static final Path FIXTURE = Path.of("src/test/resources/journals/version-1.akkord");

    private static final int LARGE = 100_000;

    @TempDir
    Path directory;

    private static <T> List<T> all(Series<T> series) {
        List<T> all = new ArrayList<>();
        series.forEach(all::add);
        return all;
    }

    @Test
    void aFileThatIsReadAndWrittenAgainHasTheSameBytes() throws IOException {
        Path copy = directory.resolve("copy");

        Path second = directory.resolve("second");
        GraphArchive written = GraphArchive.read(FIXTURE).writeTo(copy);
        GraphArchive.read(copy).writeTo(second);

        assertThat(second).hasSameBinaryContentAs(copy);
        assertThat(all(written.events()))
                .usingRecursiveFieldByFieldElementComparator()
                .isEqualTo(all(GraphArchive.read(FIXTURE).events()));
    }

    private long written() {
        try (Stream<Path> files = Files.list(directory)) {
            return files.mapToLong(file -> file.toFile().length()).sum();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void eachResultIsInTheFileBeforeTheNextIsRead() throws IOException {
        GraphArchive fixture = GraphArchive.read(FIXTURE);
        Series<StoredResult> results = new Series<>(10, consumer -> {
            for (int task = 0; task < 10; task++) {
                assertThat(written()).isGreaterThanOrEqualTo((long) task * LARGE);
                consumer.accept(new StoredResult(task, new byte[LARGE]));
            }
        });
        Path file = directory.resolve("file");

        new GraphArchive(fixture.persistenceId(), fixture.end(), fixture.events(), results, fixture.files())
                .writeTo(file);

        assertThat(all(GraphArchive.read(file).results()))
                .hasSize(10)
                .allMatch(result -> result.bytes().length == LARGE);
    }

    @Test
    void noDamagedFileIsRead() throws IOException {
        byte[] whole = Files.readAllBytes(FIXTURE);
        Path file = directory.resolve("file");
        for (int i = 0; i < whole.length; i += 7) {
            byte[] flipped = whole.clone();
            flipped[i] ^= 1;
            for (byte[] damaged : List.of(flipped, Arrays.copyOf(whole, i))) {
                Files.write(file, damaged);
                assertThatThrownBy(() -> GraphArchive.read(file))
                        .as("byte %d", i)
                        .isInstanceOf(AkkordException.class)
                        .hasMessageContaining(file.toString());
            }
        }
    }
}

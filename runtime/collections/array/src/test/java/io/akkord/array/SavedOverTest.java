package io.akkord.array;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.Task;
import io.akkord.array.store.Npy;
import io.akkord.array.store.StagedZarr;
import io.akkord.array.store.Zarr;
import io.akkord.array.store.ZarrMeta;
import io.akkord.execution.inline.InlineSession;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Arrays that are saved where others are. */
class SavedOverTest {

    @TempDir
    private Path folder;

    private final InlineSession session = new InlineSession();

    private static Chunked numbers(int from) {
        return Create.arange(from, from + 12, 1).reshape(4, 3).rechunk(1, 3);
    }

    public static Block fail(Block block) {
        throw new IllegalStateException("as it should, at " + block.longs()[0]);
    }

    private static Chunked failing(int from) {
        return numbers(from).mapBlocks(SavedOverTest::fail, DType.LONG);
    }

    /** Ways to write the path of a directory. */
    private Stream<Path> paths(Path directory) throws IOException {
        Path link = Files.createSymbolicLink(folder.resolve("link"), directory);
        Path parent = Files.createSymbolicLink(folder.resolve("parent"), directory.getParent());
        Path relative = Path.of("").toAbsolutePath().relativize(directory);
        return Stream.of(
                directory,
                link,
                parent.resolve(directory.getFileName()),
                relative,
                directory.resolve("..").resolve(directory.getFileName()));
    }

    @ParameterizedTest
    @CsvSource({"2, 2", "2, 3", "3, 2", "3, 3"})
    void aZarrArrayReplacesTheOneBeforeIt(int before, int after) {
        session.compute(ZarrArrays.save(numbers(0), folder, before));
        session.compute(ZarrArrays.save(numbers(50), folder, after));
        assertThat(ZarrArrays.open(folder).compute(session))
                .isEqualTo(numbers(50).compute(session));
    }

    @Test
    void twoZarrArraysInOneDirectoryAreNotConfused() throws IOException {
        Path other = folder.resolve("other");
        session.compute(ZarrArrays.save(numbers(0), folder, 2));
        session.compute(ZarrArrays.save(numbers(50), other, 3));
        Files.move(other.resolve("zarr.json"), folder.resolve("zarr.json"));
        assertThatThrownBy(() -> ZarrArrays.open(folder))
                .hasMessageContaining("has two arrays")
                .hasMessageContaining("delete zarr.json");
    }

    @ParameterizedTest
    @CsvSource({"2, 2", "2, 3", "3, 2", "3, 3"})
    void aZarrArrayStaysUntilItsReplacementIsComplete(int before, int after) {
        session.compute(ZarrArrays.save(numbers(0), folder, before));
        Chunked half = Create.concatenate(0, numbers(50), failing(62)).rechunk(1, 3);
        assertThatThrownBy(() -> session.compute(ZarrArrays.save(half, folder, after)));

        assertThat(ZarrArrays.open(folder).compute(session))
                .isEqualTo(numbers(0).compute(session));
    }

    @Test
    void aNewZarrArrayThatIsSavedInPartCannotBeOpened() {
        assertThatThrownBy(() -> session.compute(ZarrArrays.save(failing(50), folder, 3)));
        assertThatThrownBy(() -> ZarrArrays.open(folder)).hasMessageContaining("still being saved");
    }

    @Test
    void aGroupIsNotReplacedByAnArray() throws IOException {
        Files.writeString(folder.resolve("zarr.json"), "{\"zarr_format\": 3, \"node_type\": \"group\"}");
        assertThatThrownBy(() -> session.compute(ZarrArrays.save(numbers(0), folder, 3)))
                .hasStackTraceContaining("is a Zarr group");
        assertThat(folder.resolve("zarr.json")).exists();
    }

    @Test
    void aZarrArrayIsNotSavedOverItsSource() throws IOException {
        Path source = folder.resolve("array");
        session.compute(ZarrArrays.save(numbers(0), source, 3));
        assertThat(paths(source)).allSatisfy(path -> {
            assertThatThrownBy(() -> ZarrArrays.save(ZarrArrays.open(source).transpose(), path, 2))
                    .hasMessageContaining("save it in another directory");
            assertThatThrownBy(() -> ZarrArrays.save(ZarrArrays.open(path).plus(1), source, 3))
                    .hasMessageContaining("save it in another directory");
        });
        session.compute(ZarrArrays.save(ZarrArrays.open(source).plus(1), folder.resolve("next"), 3));
        assertThat(ZarrArrays.open(folder.resolve("next")).compute(session))
                .isEqualTo(numbers(1).compute(session));
    }

    @Test
    void aStackIsNotSavedOverItsSource() throws IOException {
        Path source = folder.resolve("stack");
        session.compute(NumpyFiles.saveStack(numbers(0), source));
        assertThat(paths(source)).allSatisfy(path -> {
            assertThatThrownBy(() ->
                            NumpyFiles.saveStack(NumpyFiles.openStack(source).flip(0), path))
                    .hasMessageContaining("save it in another directory");
            assertThatThrownBy(() ->
                            NumpyFiles.saveStack(NumpyFiles.openStack(path).flip(0), source))
                    .hasMessageContaining("save it in another directory");
        });
        // A link to one of its files is the same file, and one that lies beside them is none of them.
        Path linked = Files.createSymbolicLink(folder.resolve("linked.npy"), source.resolve("2.npy"));
        assertThatThrownBy(() -> NumpyFiles.saveStack(NumpyFiles.open(linked), source))
                .hasMessageContaining("save it in another directory");
        Path beside = Files.copy(source.resolve("2.npy"), source.resolve("input.npy"));
        session.compute(NumpyFiles.saveStack(NumpyFiles.open(beside), source));
        assertThat(NumpyFiles.openStack(source).compute(session).longs()).containsExactly(6, 7, 8);
    }

    @Test
    void aStackIsThereWhenItIsComplete() {
        session.compute(NumpyFiles.saveStack(numbers(0), folder));
        List<Task<String>> failing = NumpyFiles.saveStack(
                Create.concatenate(0, numbers(50), failing(62)).rechunk(1, 3), folder);
        assertThatThrownBy(() -> session.compute(failing));
        assertThat(NumpyFiles.openStack(folder).compute(session))
                .isEqualTo(numbers(0).compute(session));
        // Whoever computes some of the tasks gets the whole stack.
        List<Task<String>> files = NumpyFiles.saveStack(numbers(50), folder);
        assertThat(session.compute(files.subList(0, 2)))
                .containsExactly(
                        folder.resolve("0.npy").toString(),
                        folder.resolve("1.npy").toString());
        assertThat(NumpyFiles.openStack(folder).compute(session))
                .isEqualTo(numbers(50).compute(session));
    }

    @ParameterizedTest
    @CsvSource({"0, 1.npy", "2, 3.npy"})
    void aStackWithAGapIsRefused(int missing, String next) throws IOException {
        session.compute(NumpyFiles.saveStack(numbers(0), folder));
        Files.delete(folder.resolve(missing + ".npy"));
        assertThatThrownBy(() -> NumpyFiles.openStack(folder))
                .hasMessageContaining("has " + next + ", but no " + missing + ".npy");
    }

    @Test
    void aFileThatBecameAnotherArrayIsRefused() {
        Path file = Path.of(Npy.write(folder.resolve("one.npy").toString(), Block.of(new double[] {1, 2})));
        Chunked opened = NumpyFiles.open(file).plus(1);
        Npy.write(file.toString(), Block.of(new long[] {1, 2}));
        assertThatThrownBy(() -> opened.compute(session)).hasStackTraceContaining("array of long of shape (2,) now");
    }

    @Test
    void theReplacementOfAZarrArrayCanBeRepeatedButRefusesADeletedChunk() throws IOException {
        session.compute(ZarrArrays.save(
                Create.of(Block.of(new long[] {1, 2}), Chunks.regular(new long[] {2}, 1)), folder, 3));
        String path = folder.toString();
        ZarrMeta meta = ZarrMeta.of(DType.LONG, new long[] {2}, new int[] {1}, 3);
        String prefix = StagedZarr.begin(path);
        IntFunction<StagedZarr.Part> write = i -> StagedZarr.write(
                prefix, new Zarr.Chunk(path, meta, new int[] {i}, new int[] {1}), Block.of(new long[] {7 + i}));
        List<StagedZarr.Part> parts = List.of(write.apply(0), write.apply(1));

        Files.delete(Path.of(parts.get(1).file()));
        assertThatThrownBy(() -> StagedZarr.complete(path, meta, 3, parts)).hasMessageContaining("has been deleted");
        assertThat(ZarrArrays.open(folder).compute(session).longs()).containsExactly(1, 2);

        Files.move(Path.of(write.apply(1).file()), Path.of(parts.get(1).target()), StandardCopyOption.REPLACE_EXISTING);
        Files.delete(folder.resolve("zarr.json"));
        for (int attempt = 0; attempt < 2; attempt++) {
            StagedZarr.complete(path, meta, 3, parts);
            assertThat(ZarrArrays.open(folder).compute(session).longs()).containsExactly(7, 8);
        }
        assertThat(folder).isDirectoryNotContaining("glob:**.part-*");
    }
}

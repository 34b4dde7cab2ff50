package io.akkord.array;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.Task;
import io.akkord.execution.inline.InlineSession;
import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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
        session.compute(ZarrArrays.saving(numbers(0), folder, before));
        session.compute(ZarrArrays.replacing(numbers(50), folder.toString(), after));
        assertThat(ZarrArrays.open(folder).compute(session))
                .isEqualTo(numbers(50).compute(session));
    }

    @Test
    void twoZarrArraysInOneDirectoryAreNotConfused() throws IOException {
        Path other = folder.resolve("other");
        session.compute(ZarrArrays.saving(numbers(0), folder, 2));
        session.compute(ZarrArrays.saving(numbers(50), other, 3));
        Files.move(other.resolve("zarr.json"), folder.resolve("zarr.json"));
        assertThatThrownBy(() -> ZarrArrays.open(folder))
                .hasMessageContaining("has two arrays")
                .hasMessageContaining("delete zarr.json");
    }

    @ParameterizedTest
    @CsvSource({"2, 2", "2, 3", "3, 2", "3, 3"})
    void aZarrArrayStaysUntilItsReplacementIsComplete(int before, int after) {
        session.compute(ZarrArrays.saving(numbers(0), folder, before));
        Chunked half = Create.concatenate(0, numbers(50), failing(62)).rechunk(1, 3);
        assertThatThrownBy(() -> session.compute(ZarrArrays.replacing(half, folder.toString(), after)))
                .hasStackTraceContaining("as it should");

        assertThat(ZarrArrays.open(folder).compute(session))
                .isEqualTo(numbers(0).compute(session));
    }

    @Test
    void aNewZarrArrayThatIsSavedInPartCannotBeOpened() {
        assertThatThrownBy(() -> session.compute(ZarrArrays.saving(failing(50), folder, 3)));
        assertThatThrownBy(() -> ZarrArrays.open(folder)).hasMessageContaining("still being saved");
        session.compute(ZarrArrays.saving(numbers(0), folder, 3));
    }

    @Test
    void aGroupIsNotReplacedByAnArray() throws IOException {
        Files.writeString(folder.resolve("zarr.json"), "{\"zarr_format\": 3, \"node_type\": \"group\"}");
        assertThatThrownBy(() -> session.compute(ZarrArrays.saving(numbers(0), folder, 3)))
                .hasStackTraceContaining("is a Zarr group");
        assertThat(folder.resolve("zarr.json")).exists();
    }

    @Test
    void aZarrArrayIsNotSavedOverItsSource() throws IOException {
        Path source = folder.resolve("array");
        session.compute(ZarrArrays.saving(numbers(0), source, 3));
        assertThat(paths(source)).allSatisfy(path -> {
            assertThatThrownBy(() -> ZarrArrays.saving(ZarrArrays.open(source).transpose(), path, 2))
                    .hasMessageContaining("save it in another directory");
            assertThatThrownBy(() -> ZarrArrays.saving(ZarrArrays.open(path).plus(1), source, 3))
                    .hasMessageContaining("save it in another directory");
        });
        session.compute(ZarrArrays.saving(ZarrArrays.open(source).plus(1), folder.resolve("next"), 3));
        assertThat(ZarrArrays.open(folder.resolve("next")).compute(session))
                .isEqualTo(numbers(1).compute(session));
    }

    @Test
    void aStackIsNotSavedOverItsSource() throws IOException {
        Path source = folder.resolve("stack");
        session.compute(NumpyFiles.savingStack(numbers(0), source));
        assertThat(paths(source)).allSatisfy(path -> {
            assertThatThrownBy(() ->
                            NumpyFiles.savingStack(NumpyFiles.openStack(source).flip(0), path))
                    .hasMessageContaining("save it in another directory");
            assertThatThrownBy(() ->
                            NumpyFiles.savingStack(NumpyFiles.openStack(path).flip(0), source))
                    .hasMessageContaining("save it in another directory");
        });
        // A link to one of its files is the same file, and one that lies beside them is none of them.
        Path linked = Files.createSymbolicLink(folder.resolve("linked.npy"), source.resolve("2.npy"));
        assertThatThrownBy(() -> NumpyFiles.savingStack(NumpyFiles.open(linked), source))
                .hasMessageContaining("save it in another directory");
        Path beside = Files.copy(source.resolve("2.npy"), source.resolve("input.npy"));
        session.compute(NumpyFiles.replacingStack(NumpyFiles.open(beside), source.toString()));
        assertThat(NumpyFiles.openStack(source).compute(session).longs()).containsExactly(6, 7, 8);
    }

    @Test
    void aStackIsThereWhenItIsComplete() {
        session.compute(NumpyFiles.savingStack(numbers(0), folder));
        List<Task<String>> failing = NumpyFiles.replacingStack(
                Create.concatenate(0, numbers(50), failing(62)).rechunk(1, 3), folder.toString());
        assertThatThrownBy(() -> session.compute(failing));
        assertThat(NumpyFiles.openStack(folder).compute(session))
                .isEqualTo(numbers(0).compute(session));
        // Whoever computes some of the tasks gets the whole stack.
        List<Task<String>> files = NumpyFiles.replacingStack(numbers(50), folder.toString());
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
        session.compute(NumpyFiles.savingStack(numbers(0), folder));
        Files.delete(folder.resolve(missing + ".npy"));
        assertThatThrownBy(() -> NumpyFiles.openStack(folder))
                .hasMessageContaining("has " + next + ", but no " + missing + ".npy");
    }

    @Test
    void aFileThatBecameAnotherArrayIsRefused() {
        Path file = Path.of(NpyFile.write(folder.resolve("one.npy").toString(), Block.of(new double[] {1, 2})));
        Chunked opened = NumpyFiles.open(file).plus(1);
        NpyFile.write(file.toString(), Block.of(new long[] {1, 2}));
        assertThatThrownBy(() -> opened.compute(session)).hasStackTraceContaining("array of long of shape (2,) now");
    }

    @Test
    void anArrayIsOverwrittenOnlyIfAsked() throws IOException {
        ChunkedArrays arrays = ChunkedArrays.in(session);
        arrays.writeZarr(numbers(0), folder + "/zarr");
        arrays.writeNpyStack(numbers(0), folder + "/stack");
        Files.writeString(Files.createDirectory(folder.resolve("days")).resolve("1"), "mine");
        Files.copy(folder.resolve("stack/1.npy"), folder.resolve("1.npy"));

        for (Runnable write : List.<Runnable>of(
                () -> arrays.writeZarr(numbers(50), folder + "/zarr", 2),
                () -> arrays.writeZarr(numbers(50), folder + "/days", 2),
                () -> arrays.writeNpyStack(numbers(50), folder + "/stack"))) {
            assertThatThrownBy(write::run).hasMessageContainingAll("exists there already", "overwrite()");
        }
        assertThatThrownBy(() -> arrays.writeNpyStack(numbers(50), folder.toString()))
                .hasMessageContaining("1.npy, which is no part of a stack");
        assertThatThrownBy(() -> arrays.overwrite().writeZarr(numbers(50), folder.toString()))
                .hasMessageContaining("no part of a Zarr array");
        assertThat(List.of(arrays.zarr(folder + "/zarr"), arrays.npyStack(folder + "/stack")))
                .allSatisfy(array ->
                        assertThat(array.compute(session)).isEqualTo(numbers(0).compute(session)));
        assertThat(folder.resolve("days/1")).hasContent("mine");
    }

    @Test
    void nothingRemainsOfAnArrayWithOtherAxesOrAttributes() throws IOException {
        ChunkedArrays arrays = ChunkedArrays.in(session).overwrite();
        arrays.writeZarr(numbers(0), folder.toString(), 2);
        Files.writeString(folder.resolve(".zattrs"), "{\"scale_factor\": 0.01}");

        for (Chunked array : List.of(Create.arange(3), numbers(1), numbers(2).sum(), numbers(3), Create.arange(2))) {
            arrays.writeZarr(array, folder.toString());
            assertThat(ZarrArrays.open(folder).compute(session)).isEqualTo(array.compute(session));
        }

        assertThat(Storage.unguarded().files(folder.toString(), 9))
                .extracting(StoredFile::name)
                .containsExactlyInAnyOrder("zarr.json", "0");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            .zmetadata | {} | sub/t | 2 | consolidated metadata
            zarr.json | {"node_type": "group", "consolidated_metadata": {}} | t | 2 | consolidated metadata
            t/.zattrs | {"_ARRAY_DIMENSIONS": ["x"]} | t | 2 | named dimensions
            t/zarr.json | {"dimension_names": ["x"]} | u | 2 | named dimensions
            .zattrs | {} | t | 3 | group of Zarr version 2
            """)
    void anArrayIsNotSavedWhereItsGroupWouldDescribeItWrongly(
            String file, String json, String name, int version, String why) throws IOException {
        for (String group : List.of(".zgroup", "sub/.zgroup")) {
            Storage.unguarded().write(folder + "/" + group, Storage.Content.of("{\"zarr_format\": 2}".getBytes(UTF_8)));
        }
        session.compute(ZarrArrays.saving(numbers(0), folder.resolve("t"), 2));
        Files.writeString(folder.resolve(file), json);

        assertThatThrownBy(() -> session.compute(ZarrArrays.replacing(numbers(50), folder + "/" + name, version)))
                .hasMessageContaining(why);
        assertThat(folder.resolve("t/.zarray")).exists();
    }
}

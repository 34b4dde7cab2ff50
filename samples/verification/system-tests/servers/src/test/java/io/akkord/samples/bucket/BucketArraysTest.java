package io.akkord.samples.bucket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.Akkord;
import io.akkord.LocalOptions;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.array.Block;
import io.akkord.array.Chunked;
import io.akkord.array.ChunkedArrays;
import io.akkord.array.Chunks;
import io.akkord.array.Create;
import io.akkord.array.Linear;
import io.akkord.array.NumpyFiles;
import io.akkord.array.ZarrArrays;
import io.akkord.storage.Storage;
import io.akkord.storage.internal.testkit.S3Server;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Arrays by URL. */
class BucketArraysTest {

    private static final Path OF_PYTHON =
            Path.of("../../../../runtime/collections/array/src/test/resources/io/akkord/array");
    private static final Storage STORAGE = Storage.unguarded();

    @TempDir
    Path directory;

    private final Session session = Akkord.inline();
    private String bucket;

    @BeforeEach
    void newBucket() throws IOException {
        bucket = S3Server.shared().newFolder();
    }

    @AfterEach
    void close() {
        session.close();
    }

    private static Block numbers(int rows, int columns) {
        return Block.of(new Random(rows).doubles((long) rows * columns).toArray(), rows, columns);
    }

    private static Chunked chunked(Block block, int... chunk) {
        return Create.of(block, Chunks.regular(new long[] {block.shape()[0], block.shape()[1]}, chunk));
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void aZarrArrayHasTheFilesThatItHasOnADiskAndIsReadAgain(int version) throws IOException {
        Block block = numbers(7, 5);
        String url = bucket + "/my array";

        assertThat(session.compute(ZarrArrays.saving(chunked(block, 4, 3), url, version)))
                .isEqualTo(url);
        session.compute(
                ZarrArrays.saving(chunked(block, 4, 3), directory.toUri().toString(), version));

        assertThat(ZarrArrays.open(url).compute(session)).isEqualTo(block);
        assertThat(STORAGE.files(url, 4))
                .hasSize(5)
                .allSatisfy(file -> assertThat(directory.resolve(file.url().substring(url.length() + 1)))
                        .hasBinaryContent(STORAGE.read(file, 0, 1000)));
        assertThatThrownBy(() -> ZarrArrays.saving(ZarrArrays.open(url), url + "/", version))
                .hasMessageContaining("would destroy");
    }

    @Test
    void aZarrArrayTakesThePlaceOfAFailedWriteButOverwritesOnlyIfAsked() throws IOException {
        ChunkedArrays arrays = ChunkedArrays.in(session);
        String url = bucket + "/grid";
        Chunked singular = Linear.solve(Create.zeros(2, 2), Create.ones(2, 2));
        assertThatThrownBy(() ->
                        arrays.writeZarr(Create.concatenate(0, Create.ones(4, 2).rechunk(2, 2), singular), url))
                .hasStackTraceContaining("Singular");

        arrays.writeZarr(chunked(numbers(3, 2), 2, 2), url);
        assertThatThrownBy(() -> arrays.writeZarr(Create.arange(2), url)).hasMessageContaining("overwrite()");
        assertThat(arrays.compute(arrays.zarr(url))).isEqualTo(numbers(3, 2));
        arrays.overwrite().writeZarr(Create.arange(2), url);

        assertThat(arrays.compute(arrays.zarr(url)).longs()).containsExactly(0, 1);
        assertThat(STORAGE.files(url, 9)).hasSize(2);
    }

    @Test
    void shardsOfZarrPythonAreRead() throws IOException {
        try (ZipFile zip = new ZipFile(OF_PYTHON.resolve("zarr-3.zip").toFile())) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                if (entry.getName().matches("(1|23|41|47)-.*")) {
                    STORAGE.write(bucket + "/" + entry.getName(), zip.getInputStream(entry)::transferTo);
                }
            }
        }

        assertThat(STORAGE.names(bucket))
                .isNotEmpty()
                .allSatisfy(name -> assertThat(
                                ZarrArrays.open(bucket + "/" + name + "/array").compute(session))
                        .isEqualTo(NumpyFiles.open(bucket + "/" + name + "/expected.npy")
                                .compute(session)));
    }

    @Test
    void aStackReplacesALongerOneAndItsFilesAreReadInAnyChunks() throws IOException {
        String url = bucket + "/stack";
        Block block = numbers(400, 300);
        session.compute(Task.gather(NumpyFiles.savingStack(chunked(numbers(3, 2), 1, 2), url)));
        assertThat(NumpyFiles.openStack(url).compute(session)).isEqualTo(numbers(3, 2));

        session.compute(Task.gather(NumpyFiles.replacingStack(chunked(block, 400, 300), url)));

        assertThat(STORAGE.names(url)).containsExactly("0.npy");
        assertThat(NumpyFiles.open(url + "/0.npy", Chunks.regular(new long[] {400, 300}, 250, 110))
                        .compute(session))
                .isEqualTo(block);
        assertThatThrownBy(() -> NumpyFiles.savingStack(NumpyFiles.openStack(url), url))
                .hasMessageContaining("would destroy");
    }

    @Test
    void anArchiveIsReadAndWhatIsMissingOrCutShortIsNamed() throws IOException {
        STORAGE.write(bucket + "/a.npz", Storage.Content.of(OF_PYTHON.resolve("streamed.npz")));
        String whole = session.compute(
                NumpyFiles.savingStack(chunked(numbers(9, 9), 9, 9), bucket).get(0));
        STORAGE.write(bucket + "/cut.npy", Storage.Content.of(STORAGE.read(STORAGE.stat(whole), 0, 200)));

        assertThat(ChunkedArrays.in(session)
                        .npz(bucket + "/a.npz", "x")
                        .compute(session)
                        .doubles())
                .containsExactly(0, 1, 2, 3, 4);
        assertThatThrownBy(() -> NumpyFiles.open(bucket + "/cut.npy")).hasMessageContainingAll("cut.npy", "truncated");
        assertThatThrownBy(() -> NumpyFiles.open(bucket + "/no.npy")).hasMessageContainingAll("no.npy", "no such file");
        assertThatThrownBy(() -> ZarrArrays.open(bucket + "/none")).hasMessageContaining("is not a Zarr array");
    }

    @Test
    void urlsAndPathsObeyWhatAWorkerAllows() {
        Chunked array = chunked(numbers(2, 2), 2, 2);
        try (Session worker = Akkord.local(LocalOptions.DEFAULT
                .withDirectory(directory.resolve("node"))
                .withSetting("akkord.files.allow", List.of(bucket + "/open", directory + "/local")))) {
            worker.compute(ZarrArrays.saving(array, directory.resolve("local"), 3));
            worker.compute(ZarrArrays.saving(ZarrArrays.open(directory.resolve("local")), bucket + "/open/a", 3));

            assertThatThrownBy(() -> worker.compute(ZarrArrays.saving(array, bucket + "/closed", 3)))
                    .hasMessageContaining("akkord.files.allow");
            assertThatThrownBy(() -> worker.compute(ZarrArrays.saving(array, directory.resolve("closed"), 3)))
                    .hasMessageContaining("akkord.files.allow");
        }
    }
}

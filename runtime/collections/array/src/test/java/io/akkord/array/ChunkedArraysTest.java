package io.akkord.array;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.GraphId;
import io.akkord.api.GraphOptions;
import io.akkord.api.GraphRejectedException;
import io.akkord.api.OpenGraph;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.TaskFailedException;
import io.akkord.execution.inline.InlineSession;
import io.akkord.storage.internal.testkit.Warnings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChunkedArraysTest {

    @TempDir
    private Path folder;

    private final InlineSession session = new InlineSession();
    private final ChunkedArrays arrays = ChunkedArrays.in(session);

    private static Chunked numbers() {
        return Create.arange(12).reshape(4, 3).rechunk(2, 2);
    }

    private String at(String name) {
        return folder.resolve(name).toString();
    }

    private void assertHasTheNumbers(Chunked array) {
        assertThat(arrays.compute(array)).isEqualTo(numbers().compute(session));
    }

    @Test
    void aZarrArrayIsWrittenAtOnceInVersionThreeUnlessAnotherIsGiven() {
        arrays.writeZarr(numbers(), at("third"));
        arrays.writeZarr(numbers(), at("second"), 2);

        assertThat(folder.resolve("third/zarr.json")).exists();
        assertThat(folder.resolve("second/.zarray")).exists();
        assertHasTheNumbers(arrays.zarr(at("third")));
        assertHasTheNumbers(arrays.zarr(at("second")));
    }

    @Test
    void aStackIsWrittenAtOnceWithOneFileForEachChunkOfRows() {
        assertThat(arrays.writeNpyStack(numbers(), at("stack"))).containsExactly(at("stack/0.npy"), at("stack/1.npy"));

        assertHasTheNumbers(arrays.npyStack(at("stack")));
        assertThat(arrays.compute(arrays.npy(at("stack/1.npy"))).longs()).containsExactly(6, 7, 8, 9, 10, 11);
    }

    @Test
    void anArrayOfAnArchiveIsOpenedByItsName() throws IOException {
        arrays.writeNpyStack(numbers().rechunk(-1), at("stack"));
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(folder.resolve("all.npz")))) {
            zip.putNextEntry(new ZipEntry("numbers.npy"));
            Files.copy(folder.resolve("stack/0.npy"), zip);
        }

        assertHasTheNumbers(arrays.npz(at("all.npz"), "numbers"));
    }

    @Test
    void aPersistedArrayCanBeWritten() {
        try (OpenGraph graph = session.open(GraphOptions.DEFAULT)) {
            arrays.writeZarr(numbers().cache(graph), at("kept"));
        }

        assertHasTheNumbers(arrays.zarr(at("kept")));
    }

    @Test
    void aWriteThrowsWhenAChunkFails() {
        Chunked singular = Linear.solve(Create.zeros(3, 3), Create.ones(3));

        assertThatThrownBy(() -> arrays.writeZarr(singular, at("out")))
                .isInstanceOf(TaskFailedException.class)
                .hasStackTraceContaining("Singular matrix");
    }

    @Test
    void anArrayWithoutAnAxisIsRefusedAsAStack() {
        assertThatThrownBy(() -> arrays.writeNpyStack(numbers().sum(), at("out")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("reshape(1)");
        assertThat(arrays.writeNpyStack(numbers().sum().reshape(1), at("out"))).hasSize(1);
    }

    @Test
    void aFinishedWriteIsRepeatedOnlyWithoutItsName() throws IOException {
        Path metadata = folder.resolve("out/zarr.json");
        arrays.named("job").writeZarr(numbers(), at("out"));
        Files.delete(metadata);

        arrays.named("job").writeZarr(numbers(), at("out"));
        assertThat(metadata).doesNotExist();

        arrays.overwrite().writeZarr(numbers(), at("out"));
        assertThat(metadata).exists();
    }

    @Test
    void aNamedComputationReturnsItsRecordedResult() {
        arrays.writeZarr(numbers(), at("in"));
        Block first = arrays.named("sum").compute(arrays.zarr(at("in")).sum());
        arrays.overwrite().writeZarr(numbers().plus(1), at("in"));

        assertThat(arrays.named("sum").compute(arrays.zarr(at("in")).sum())).isEqualTo(first);
        assertThat(arrays.compute(arrays.zarr(at("in")).sum()).longs()).containsExactly(78);
    }

    @Test
    void aNameIsRejectedForAnotherArrayOrDestination() {
        ChunkedArrays job = arrays.named("job");
        job.writeNpyStack(numbers(), at("out"));

        assertThatThrownBy(() -> job.writeNpyStack(numbers().plus(1), at("out")))
                .isInstanceOf(GraphRejectedException.class);
        assertThatThrownBy(() -> job.writeNpyStack(numbers(), at("other"))).isInstanceOf(GraphRejectedException.class);
    }

    @Test
    void aRepeatedNamedCallWarnsIfItsInputHasChangedOrItsOutputIsGone() throws IOException {
        arrays.writeZarr(numbers(), at("in"));
        arrays.writeNpyStack(numbers(), at("stack"));
        Chunked sum = arrays.zarr(at("in")).plus(arrays.npyStack(at("stack")));
        ChunkedArrays job = arrays.overwrite().named("job");
        for (int call = 0; call < 2; call++) {
            assertThat(Warnings.during(() -> job.writeZarr(sum, at("out")))).isEmpty();
        }

        Files.delete(folder.resolve("out/zarr.json"));
        assertThat(Warnings.during(() -> job.writeZarr(sum, at("out"))))
                .contains("has been deleted")
                .doesNotContain("have changed");
        arrays.overwrite().writeZarr(numbers().plus(1), at("in"));
        assertThat(Warnings.during(() -> job.writeZarr(sum, at("out")))).contains("have changed");

        session.delete(GraphId.of("job"));
        for (int call = 0; call < 2; call++) {
            assertThat(Warnings.during(() -> job.writeZarr(sum, at("out")))).isEmpty();
        }
        arrays.overwrite().writeNpyStack(numbers().plus(1), at("stack"));
        assertThat(Warnings.during(() -> job.writeZarr(sum, at("out")))).contains("have changed");
    }

    static String sumOnce(String url) {
        ChunkedArrays own = ChunkedArrays.in(Session.current());
        Chunked input = own.zarr(url);
        own.named("copy").writeZarr(input, url + ".copy");
        return String.valueOf(own.named("sum").compute(input.sum()).element(0));
    }

    @Test
    void aTaskThatRepeatsANamedCallWarnsIfItsInputHasChanged() {
        arrays.writeZarr(numbers(), at("in"));
        Task<String> job = Task.call(ChunkedArraysTest::sumOnce, at("in")).impure();
        for (int call = 0; call < 2; call++) {
            assertThat(Warnings.during(() -> session.compute(job))).isEmpty();
        }

        arrays.overwrite().writeZarr(numbers().plus(1), at("in"));
        assertThat(Warnings.during(() -> session.compute(job))).contains("\"copy\"", "\"sum\"", "have changed");
    }
}

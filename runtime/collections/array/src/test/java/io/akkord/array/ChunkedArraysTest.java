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
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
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
    void aFinishedWriteIsRefusedIfAPartOfItsOutputIsGone() throws IOException {
        Map<String, Runnable> jobs = Map.of(
                "zarr/c/1/1", () -> arrays.named("zarr").writeZarr(numbers(), at("zarr")),
                "head/.zarray", () -> arrays.named("head").writeZarr(numbers(), at("head"), 2),
                "stack/1.npy", () -> arrays.named("stack").writeNpyStack(numbers(), at("stack")));
        for (Map.Entry<String, Runnable> job : jobs.entrySet()) {
            job.getValue().run();
            job.getValue().run();
            Files.delete(folder.resolve(job.getKey()));
            assertThatThrownBy(job.getValue()::run)
                    .isInstanceOf(GraphRejectedException.class)
                    .hasMessageContaining("has been deleted");
        }
    }

    @Test
    void aGraphOfTheUserIsRefusedIfItsArrayWasReplaced() {
        arrays.writeZarr(numbers(), at("in"));
        arrays.writeNpyStack(numbers(), at("stack"));
        List<Runnable> jobs = List.of(
                () -> session.compute("zarr", arrays.zarr(at("in")).sum().task()),
                () -> session.compute(
                        "stack", arrays.npyStack(at("stack")).sum().task()));
        jobs.forEach(Runnable::run);
        jobs.forEach(Runnable::run);
        arrays.overwrite().writeZarr(numbers().plus(1), at("in"));
        arrays.overwrite().writeNpyStack(numbers().plus(1), at("stack"));

        assertThat(jobs).allSatisfy(job -> assertThatThrownBy(job::run).isInstanceOf(GraphRejectedException.class));
    }

    @Test
    void aZarrArrayIsStoredInChunksOfTheLargestShape() {
        Chunked padded = Create.arange(3600).reshape(60, 60).pad(Boundary.EDGE, 0, new int[] {1, 1}, new int[] {1, 1});
        arrays.writeZarr(padded, at("padded"));

        assertThat(arrays.zarr(at("padded")).chunks().count()).isEqualTo(4);
        assertThat(arrays.compute(arrays.zarr(at("padded")))).isEqualTo(arrays.compute(padded));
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
    void aRepeatedNamedCallIsRefusedIfAnInputHasChanged() throws IOException {
        arrays.writeZarr(numbers(), at("in"));
        arrays.writeNpyStack(numbers(), at("stack"));
        Supplier<Block> job = () -> arrays.named("job")
                .compute(
                        arrays.zarr(at("in")).plus(arrays.npyStack(at("stack"))).sum());
        assertThat(job.get()).isEqualTo(job.get());

        Files.delete(folder.resolve("in/c/1/1"));
        assertThatThrownBy(job::get)
                .isInstanceOf(GraphRejectedException.class)
                .hasMessageContaining("have changed, such as " + at("in") + ";");

        session.delete(GraphId.of("job"));
        assertThat(job.get().longs()).containsExactly(2 * 66 - 8 - 11);
        session.delete(GraphId.of("job.inputs"));
        assertThatThrownBy(job::get).hasMessageContaining("cannot be compared");
    }

    @Test
    void aChunkThatIsWrittenInPlaceIsNoticedInTheInputAndTheOutput() throws IOException {
        arrays.writeZarr(numbers().plus(1), at("other"));
        Runnable zarr = () -> arrays.named("zarr").writeZarr(numbers(), at("out"));
        Runnable stack = () -> arrays.named("stack").writeNpyStack(numbers(), at("stack"));
        Runnable own = () -> session.compute("own", ZarrArrays.saving(arrays.zarr(at("out")), at("copy"), 3));
        List.of(zarr, zarr, stack, stack, own, own).forEach(Runnable::run);

        Files.move(folder.resolve("other/c/0/0"), folder.resolve("out/c/0/0"), StandardCopyOption.REPLACE_EXISTING);
        arrays.overwrite().writeNpyStack(numbers().plus(1), at("stack"));
        assertThatThrownBy(own::run).isInstanceOf(GraphRejectedException.class);
        assertThatThrownBy(zarr::run).hasMessageContaining(at("out") + " has been overwritten");
        assertThatThrownBy(stack::run).hasMessageContaining(at("stack") + " has been overwritten");

        session.delete(GraphId.of("stack"));
        Runnable again = () -> arrays.overwrite().named("stack").writeNpyStack(numbers(), at("stack"));
        List.of(again, again).forEach(Runnable::run);
    }

    static String sumOnce(String url) {
        ChunkedArrays own = ChunkedArrays.in(Session.current());
        Chunked input = own.zarr(url);
        own.named("copy").writeZarr(input, url + ".copy");
        return String.valueOf(own.named("sum").compute(input.sum()).element(0));
    }

    @Test
    void aTaskThatRepeatsANamedCallFailsIfItsInputHasChanged() {
        arrays.writeZarr(numbers(), at("in"));
        Task<String> job = Task.call(ChunkedArraysTest::sumOnce, at("in")).impure();
        assertThat(session.compute(job)).isEqualTo(session.compute(job));

        arrays.overwrite().writeZarr(numbers().plus(1), at("in"));
        assertThatThrownBy(() -> session.compute(job)).hasStackTraceContaining("have changed");
    }
}

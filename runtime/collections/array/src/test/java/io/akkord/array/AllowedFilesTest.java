package io.akkord.array;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.internal.WorkerEnvironment;
import io.akkord.api.internal.scratch.Provisions;
import io.akkord.array.internal.store.ArrayFile;
import io.akkord.array.internal.store.Npy;
import io.akkord.array.internal.store.NpyShape;
import io.akkord.array.internal.store.Npz;
import io.akkord.array.internal.store.Stack;
import io.akkord.array.internal.store.StagedZarr;
import io.akkord.array.internal.store.ZarrShape;
import io.akkord.execution.inline.InlineSession;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AllowedFilesTest {
    private final Block block = Block.of(new double[] {1, 2}, 2);

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"closed", "open/../closed", "open/link/.."})
    void aWorkerReadsAndWritesOnlyBelowItsFolders(String way) throws IOException {
        NpyFile.write(folder + "/closed/a.npy", block);
        NpyFile.write(folder + "/open/a.npy", block);
        Files.createSymbolicLink(folder.resolve("open/link"), Files.createDirectory(folder.resolve("closed/inner")));
        Path file = folder.resolve(way + "/a.npy");
        String parent = file.getParent().toString();
        onWorker(List.of(folder + "/open"), () -> {
            assertThat(Npy.read(folder.resolve("open/a.npy")).doubles()).containsExactly(1, 2);
            for (Runnable task : List.<Runnable>of(
                    () -> Npy.read(file),
                    () -> NpyShape.of(file.toString()),
                    () -> Npz.readAll(file),
                    () -> NpyFile.write(file.toString(), block),
                    () -> StagedZarr.beginReplacement(parent),
                    () -> ZarrShape.of(ArrayFile.of(parent), false),
                    () -> Stack.writePart(parent, block),
                    () -> NumpyFiles.openStack(parent))) {
                assertThatThrownBy(task::run).hasMessageContaining("akkord.files.allow");
            }
        });
    }

    @Test
    void aWorkerWithoutAListReachesNoLocalFile() {
        NpyFile.write(folder + "/a.npy", block);
        onWorker(List.of(), () -> {
            for (Runnable task : List.<Runnable>of(
                    () -> Npy.read(folder.resolve("a.npy")),
                    () -> NpyFile.write(folder + "/b.npy", block),
                    () -> StagedZarr.begin(folder + "/c.zarr"))) {
                assertThatThrownBy(task::run).hasMessageContaining("akkord.files.allow");
            }
        });
    }

    @Test
    void theDirectoryOfAnArrayIsAllThatAWorkerNeeds() {
        Path array = folder.resolve("a.zarr");
        onWorker(List.of(array.toString()), () -> {
            InlineSession session = new InlineSession();
            session.compute(ZarrArrays.saving(Create.arange(3), array, 3));
            session.compute(ZarrArrays.replacing(Create.arange(4), array.toString(), 3));
            assertThat(ZarrArrays.open(array).compute(session).longs()).containsExactly(0, 1, 2, 3);
        });
    }

    private void onWorker(List<String> allowed, Runnable task) {
        try (Provisions worker = new Provisions(folder, new Provisions.Limits(1 << 20, 1, allowed), bytes -> {})) {
            new WorkerEnvironment(worker).bind().run(() -> task.run());
        }
    }
}

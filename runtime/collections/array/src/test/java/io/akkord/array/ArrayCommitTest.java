package io.akkord.array;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.internal.Surroundings;
import io.akkord.array.internal.store.Stack;
import io.akkord.array.internal.store.StagedZarr;
import io.akkord.array.internal.store.Zarr;
import io.akkord.array.internal.store.ZarrMeta;
import io.akkord.execution.inline.InlineSession;
import io.akkord.storage.Storage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Disturbs each change that a commit makes in its directory. */
class ArrayCommitTest extends Surroundings {
    private static final long[] OLD = {1, 2, 3};
    private static final long[] NEW = {7, 8};

    private static final class Killed extends Error {}

    private enum Kind {
        ZARR,
        STACK;

        /** Writes one element to each file, and returns the commit. */
        Runnable stage(String folder, long[] values, boolean mayReplace) {
            List<Block> blocks = IntStream.range(0, values.length)
                    .mapToObj(i -> Block.of(new long[] {values[i]}))
                    .toList();
            if (this == STACK) {
                List<String> parts = blocks.stream()
                        .map(block ->
                                mayReplace ? Stack.writeReplacement(folder, block) : Stack.writePart(folder, block))
                        .toList();
                return () -> Stack.complete(folder, parts);
            }
            ZarrMeta meta = ZarrMeta.of(DType.LONG, new long[] {values.length}, new int[] {1}, 3);
            String prefix = mayReplace ? StagedZarr.beginReplacement(folder) : StagedZarr.begin(folder);
            List<StagedZarr.Part> parts = IntStream.range(0, values.length)
                    .mapToObj(i -> StagedZarr.write(
                            prefix, new Zarr.Chunk(folder, meta, new int[] {i}, new int[] {1}), blocks.get(i)))
                    .toList();
            return () -> StagedZarr.complete(folder, meta, 3, parts);
        }

        long[] read(String folder) {
            try (InlineSession session = new InlineSession()) {
                return (this == ZARR ? ZarrArrays.open(folder) : NumpyFiles.openStack(folder))
                        .compute(session)
                        .longs();
            }
        }
    }

    @TempDir
    private Path root;

    private int pointsLeft;
    private boolean kills;

    @Override
    public boolean await(CompletionStage<?> stage, Duration limit) {
        return false;
    }

    @Override
    protected void before(String resource, String action, boolean isWrite) throws IOException {
        if (isWrite) {
            afterWrite(resource, action);
        }
    }

    @Override
    protected void afterWrite(String resource, String action) throws IOException {
        if (pointsLeft-- == 0) {
            if (kills) {
                throw new Killed();
            }
            throw new IOException("disturbed while " + action);
        }
    }

    /** Returns whether the commit has succeeded. A negative point disturbs nothing, but still skips all pauses. */
    private boolean run(Runnable commit, int point) {
        pointsLeft = point;

        try {
            bind().run(commit);
            return true;
        } catch (Killed | UncheckedIOException e) {
            return false;
        }
    }

    private record Outcome(String folder, Runnable commit, boolean hasSucceeded) {}

    private void atEachPoint(Kind kind, boolean hasOld, Consumer<Outcome> check) {
        int point = 0;
        for (boolean isDisturbed = true; isDisturbed; point++) {
            String folder = root + "/" + hasOld + point;
            if (hasOld) {
                kind.stage(folder, OLD, false).run();
            }
            Runnable commit = kind.stage(folder, NEW, hasOld);
            boolean hasSucceeded = run(commit, point);
            isDisturbed = pointsLeft < 0;
            check.accept(new Outcome(folder, commit, hasSucceeded));
        }
        assertThat(point).isGreaterThan(8);
    }

    @ParameterizedTest
    @EnumSource
    void aCommitThatFailsLeavesTheOldArrayAndCanBeRepeated(Kind kind) {
        atEachPoint(kind, true, outcome -> {
            assertThat(kind.read(outcome.folder)).as(outcome.folder).isEqualTo(outcome.hasSucceeded ? NEW : OLD);
            assertThat(run(outcome.commit, -1)).as(outcome.folder).isTrue();
            assertThat(kind.read(outcome.folder)).isEqualTo(NEW);
        });
    }

    @ParameterizedTest
    @EnumSource
    void aKilledCommitIsNotRefusedForItsOwnFiles(Kind kind) {
        kills = true;
        for (boolean hasOld : List.of(false, true)) {
            atEachPoint(kind, hasOld, outcome -> {
                outcome.commit.run();
                assertThat(kind.read(outcome.folder)).as(outcome.folder).isEqualTo(NEW);
                assertThat(Path.of(outcome.folder)).isDirectoryNotContaining("glob:**/.*");
            });
        }
    }

    @ParameterizedTest
    @EnumSource
    void anotherWriteTakesOverFromAKilledCommit(Kind kind) {
        kills = true;
        long[] other = {4, 5, 6, 9};
        atEachPoint(kind, true, outcome -> {
            assertThat(run(kind.stage(outcome.folder, other, true), -1))
                    .as(outcome.folder)
                    .isTrue();
            assertThat(run(outcome.commit, -1)).isFalse();
            assertThat(kind.read(outcome.folder)).isEqualTo(other);
        });
    }

    @ParameterizedTest
    @EnumSource
    void ofTwoNewArraysInOnePlaceTheSecondFails(Kind kind) {
        Runnable second = kind.stage(root.toString(), NEW, false);
        kind.stage(root.toString(), OLD, false).run();

        assertThatThrownBy(second::run).hasMessageContaining("exists there already");
        assertThat(kind.read(root.toString())).isEqualTo(OLD);
    }

    @ParameterizedTest
    @EnumSource
    void aFileThatIsCutShortOrDeletedIsNotCommitted(Kind kind) throws IOException {
        kind.stage(root.toString(), OLD, false).run();
        Runnable commit = kind.stage(root.toString(), NEW, true);
        Path part = root.resolve(Storage.unguarded().names(root.toString()).getFirst());

        Files.write(part, new byte[3]);
        assertThatThrownBy(commit::run).hasMessageContaining("deleted or damaged");
        Files.delete(part);
        assertThatThrownBy(commit::run).hasMessageContaining("deleted or damaged");

        assertThat(kind.read(root.toString())).isEqualTo(OLD);
    }

    @Test
    void numberedArraysInADirectoryAreNotTakenForItsChunks() {
        Chunked numbers = Create.of(Block.of(OLD), Chunks.regular(new long[] {OLD.length}, 1));
        try (InlineSession session = new InlineSession()) {
            ChunkedArrays arrays = ChunkedArrays.in(session).overwrite();
            arrays.writeZarr(numbers, root + "/2024", 2);

            assertThatThrownBy(() -> arrays.writeZarr(numbers, root.toString(), 2))
                    .hasMessageContaining("it holds 2024/.zarray");
        }
        assertThat(Kind.ZARR.read(root + "/2024")).isEqualTo(OLD);
    }

    @Test
    void replacingAStackDeletesNoFileThatOnlyHasANumberAsItsName() throws IOException {
        String folder = root.toString();
        Kind.STACK.stage(folder, OLD, false).run();
        Path yearly = Files.copy(root.resolve("0.npy"), root.resolve("2024.npy"));
        List<String> parts = List.of(Stack.writeReplacement(folder, Block.of(new long[] {9})));

        assertThatThrownBy(() -> Stack.complete(folder, parts)).hasMessageContaining("2024.npy");

        assertThat(yearly).exists();
        assertThat(root.resolve("2.npy")).exists();
    }

    @Test
    void aStackThatRelease04BeganToReplaceIsCompleted() throws IOException {
        String folder = root.toString();
        Kind.STACK.stage(folder, OLD, false).run();
        Path early = Files.copy(root.resolve("2.npy"), root.resolve(".part-" + uniqueId()));

        Stack.complete(folder, List.of(early.toString(), Stack.writeReplacement(folder, Block.of(new long[] {9}))));

        assertThat(Kind.STACK.read(folder)).containsExactly(3, 9);
    }
}

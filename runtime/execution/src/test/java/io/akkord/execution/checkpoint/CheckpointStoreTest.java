package io.akkord.execution.checkpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.GraphId;
import io.akkord.core.supervisor.host.GraphFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CheckpointStoreTest {

    private static final GraphId GRAPH = new GraphId("nightly.1");

    @TempDir
    Path directory;

    private CheckpointStore store;

    @BeforeEach
    void open() {
        store = new CheckpointStore(StoreLocation.of(directory.resolve("shared/checkpoints")));
    }

    private Path file(int task) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(path -> path.getFileName().toString().equals(task + ".result"))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private static byte[] bytes(int count) {
        byte[] bytes = new byte[count];
        new Random(count).nextBytes(bytes);
        return bytes;
    }

    @Test
    void aResultComesBackWithItsDigestAndSize() {
        for (int size : new int[] {0, 1, 3_000_000}) {
            byte[] result = bytes(size);
            CRC32C crc = new CRC32C();
            crc.update(result);

            assertThat(store.store(GRAPH, size, result)).isEqualTo((int) crc.getValue());
            assertThat(store.read(GRAPH, size)).hasValue(result);
            assertThat(store.size(GRAPH, size)).hasValue(size);
            assertThat(store.exists(GRAPH, size)).isTrue();
        }
    }

    @Test
    void aCoordinatorThatFreezesWhileItClearsAnEarlierRunSparesTheResultsOfTheNextRun() {
        store.store(GRAPH, 4, bytes(20));
        IntPredicate freezes = number -> {
            store.clear(GRAPH, new GraphFiles.Clearing(0, any -> true, 7, true));
            assertThat(store.exists(GRAPH, 4)).isFalse();
            store.store(GRAPH, 4, bytes(30));
            return true;
        };

        store.clear(GRAPH, new GraphFiles.Clearing(0, freezes, 7, false));

        assertThat(store.read(GRAPH, 4)).hasValue(bytes(30));
    }

    @Test
    void aWriterThatWasGivenUpLeavesWhatAnotherHasStored() throws IOException {
        store.store(GRAPH, 4, ResultBytes.of(bytes(20)), () -> store.store(GRAPH, 4, bytes(30)));
        assertThat(store.read(GRAPH, 4)).as("the later rename").hasValue(bytes(20));
        assertThatThrownBy(() -> store.store(GRAPH, 4, ResultBytes.of(bytes(40)), () -> {
                    assertThat(store.read(GRAPH, 4)).as("unseen yet").hasValue(bytes(20));
                    throw new CancellationException("given up");
                }))
                .isInstanceOf(CancellationException.class);
        assertThat(store.read(GRAPH, 4)).hasValue(bytes(20));
        try (Stream<Path> files = Files.list(file(4).getParent())) {
            assertThat(files).containsExactly(file(4));
        }
    }

    @Test
    void whatWasNeverStoredIsMissing() {
        assertThat(store.read(GRAPH, 1)).isEmpty();
        assertThat(store.exists(GRAPH, 1)).isFalse();
        assertThat(store.size(GRAPH, 1)).isEmpty();
        store.delete(GRAPH);
    }

    @Test
    void storingAgainReplaces() {
        store.store(GRAPH, 1, bytes(10));
        store.store(GRAPH, 1, bytes(20));

        assertThat(store.read(GRAPH, 1)).hasValue(bytes(20));
    }

    @Test
    void everyFlippedBitAndEveryTruncationCountsAsMissing() throws IOException {
        store.store(GRAPH, 1, bytes(40));
        byte[] whole = Files.readAllBytes(file(1));
        for (int i = 0; i < whole.length * 8; i++) {
            byte[] flipped = whole.clone();
            flipped[i / 8] ^= (byte) (1 << i % 8);
            Files.write(file(1), flipped);
            assertThat(store.read(GRAPH, 1)).as("bit %d", i).isEmpty();
        }
        for (int length = 0; length < whole.length; length++) {
            Files.write(file(1), Arrays.copyOf(whole, length));
            assertThat(store.read(GRAPH, 1)).as("length %d", length).isEmpty();
        }
        Files.write(file(1), Arrays.copyOf(whole, whole.length + 1));
        assertThat(store.read(GRAPH, 1)).isEmpty();
    }

    @Test
    void anotherTasksOrGraphsFileCountsAsMissing() throws IOException {
        GraphId other = new GraphId("other");
        store.store(GRAPH, 1, bytes(10));
        store.store(GRAPH, 2, bytes(10));
        store.store(other, 3, bytes(10));
        byte[] second = Files.readAllBytes(file(2));
        byte[] third = Files.readAllBytes(file(3));
        Files.write(file(1), second);
        Files.write(file(2), third);

        assertThat(store.read(GRAPH, 1)).isEmpty();
        assertThat(store.read(GRAPH, 2)).isEmpty();
        assertThat(store.read(other, 3)).isPresent();
    }

    @Test
    void symbolicLinksAreNeverFollowed() throws IOException {
        store.store(GRAPH, 1, bytes(10));
        Path moved = directory.resolve("moved");
        Files.move(file(1), moved);
        Path link = directory.resolve("shared/checkpoints/nightly.1/1.result");
        Files.createSymbolicLink(link, moved);
        assertThat(store.read(GRAPH, 1)).isEmpty();
        assertThat(store.exists(GRAPH, 1)).isFalse();

        Path folder = link.getParent();
        Files.delete(link);
        Files.move(folder, directory.resolve("elsewhere"));
        Files.createSymbolicLink(folder, directory.resolve("elsewhere"));
        Files.move(moved, directory.resolve("elsewhere/1.result"));
        assertThat(store.read(GRAPH, 1)).isEmpty();
        assertThatThrownBy(() -> store.store(GRAPH, 1, bytes(1)))
                .isInstanceOf(CheckpointException.class)
                .hasMessageContaining("is a symbolic link");
    }

    @Test
    void namesCannotLeaveTheDirectory() {
        List<GraphId> graphs = Stream.of("..", ".", "a/b", "../x", "a\\b", ".code")
                .map(GraphId::new)
                .toList();
        graphs.forEach(graph -> store.store(graph, 0, bytes(1)));

        assertThat(store.graphs(any -> true)).containsExactlyInAnyOrderElementsOf(graphs);
        assertThat(directory.resolve("shared").toFile().list()).containsExactly("checkpoints");
        assertThatThrownBy(() -> store.store(GRAPH, -1, bytes(1))).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void aPlaceThatCannotBeWrittenIsNamed() throws IOException {
        Files.createDirectories(directory.resolve("shared"));
        Files.createFile(directory.resolve("shared/checkpoints"));

        assertThatThrownBy(() -> store.store(GRAPH, 5, bytes(1)))
                .isInstanceOf(CheckpointException.class)
                .hasMessageContaining("task 5")
                .hasMessageContaining("nightly.1");
    }

    @Test
    void deletingAGraphLeavesTheOthers() {
        GraphId other = new GraphId("nightly.10");
        store.store(GRAPH, 1, bytes(10));
        store.store(other, 1, bytes(10));
        store.delete(GRAPH);

        assertThat(store.exists(GRAPH, 1)).isFalse();
        assertThat(store.read(other, 1)).isPresent();
    }

    @Test
    void deletingAGraphDeletesItsResultsAndNothingElseInItsFolder() throws IOException {
        store.store(GRAPH, 1, bytes(10));
        store.store(GRAPH, 1_999_999_999, bytes(10));
        store.store(new GraphId("other"), 3, bytes(10));
        Path folder = file(1).getParent();
        Files.writeString(folder.resolve("2.result.6a1c1f8e-54d7-4a6c-9f43-0b1f6f0d8a11.tmp"), "of a writer that died");
        Files.move(file(3), folder.resolve("3.result"));
        Files.writeString(folder.resolve("4.result"), "of another program");
        Files.createDirectories(folder.resolve("5.result"));

        store.delete(GRAPH);

        assertThat(folder.toFile().list()).containsExactlyInAnyOrder("3.result", "4.result", "5.result");
        assertThat(store.graphs(any -> true)).isEmpty();
    }

    @Test
    void aGraphThatBeginsFindsNoResultsOfAnotherOneAndDestroysNone() throws IOException {
        store.setAside(GRAPH);
        for (int life = 1; life <= 2; life++) {
            store.store(GRAPH, 1, bytes(10));
            store.setAside(GRAPH);
            assertThat(store.storeFirst(GRAPH, 1, ResultBytes.of(bytes(20)), () -> {}, ResultReader::bytes))
                    .isEmpty();
            Path aside = directory.resolve("shared/checkpoints/nightly.1.set-aside-" + life);
            assertThat(aside.resolve("1.result")).isRegularFile();
            store.delete(GRAPH);
        }
    }

    @Test
    void resultsOfAnotherGraphWithTheSameNameAreTold() {
        int first = store.store(GRAPH, 1, bytes(10));
        store.store(GRAPH, 2, bytes(20));

        assertThat(store.isAnothers(GRAPH, Map.of(1, first, 2, 0))).isFalse();
        assertThat(store.isAnothers(GRAPH, Map.of(1, first + 1, 2, 0))).isTrue();
        assertThat(store.isAnothers(GRAPH, Map.of(7, 0)))
                .as("none of them is there")
                .isFalse();
    }

    @Test
    void manyWritersOfOneResultLeaveAWholeOneAndNoRest() throws Exception {
        ExecutorService writers = Executors.newFixedThreadPool(4);
        try {
            Stream<Callable<Integer>> jobs =
                    IntStream.range(0, 40).mapToObj(i -> () -> store.store(GRAPH, i % 2, bytes(1000 + i)));
            for (Future<Integer> stored : writers.invokeAll(jobs.toList())) {
                stored.get();
            }
        } finally {
            writers.shutdownNow();
        }

        assertThat(store.read(GRAPH, 0)).isPresent();
        assertThat(store.read(GRAPH, 1)).isPresent();
        try (Stream<Path> files = Files.list(file(0).getParent())) {
            assertThat(files).hasSize(2);
        }
    }

    @Test
    void onlyACurrentAttemptReplacesTheResultOfAnotherBranch() {
        assertThat(storeInBranch(5, 10, () -> {})).isEmpty();
        assertThat(storeInBranch(6, 20, () -> {})).isEmpty();
        assertThat(storeInBranch(6, 30, () -> {})).contains(bytes(20));
        assertThatThrownBy(() -> storeInBranch(5, 40, () -> {
                    throw new CancellationException();
                }))
                .isInstanceOf(CancellationException.class);
        assertThat(store.read(GRAPH, 1)).contains(bytes(20));
    }

    private Optional<byte[]> storeInBranch(long branch, int size, Runnable requireCurrent) {
        return store.storeFirst(
                GRAPH,
                1,
                ResultBytes.of(bytes(size)),
                () -> {},
                ResultReader::bytes,
                new CheckpointStore.Branch(branch, requireCurrent));
    }

    @Test
    void ofSeveralAttemptsTheFirstResultStaysUnlessItIsDamaged() throws IOException {
        assertThat(store.storeFirst(GRAPH, 1, ResultBytes.of(bytes(10)), () -> {}, ResultReader::bytes))
                .isEmpty();
        assertThat(store.storeFirst(GRAPH, 1, ResultBytes.of(bytes(20)), () -> {}, ResultReader::bytes))
                .contains(bytes(10));
        assertThat(store.read(GRAPH, 1)).contains(bytes(10));
        Files.write(file(1), new byte[3]);
        assertThat(store.storeFirst(GRAPH, 1, ResultBytes.of(bytes(20)), () -> {}, ResultReader::bytes))
                .isEmpty();
        assertThat(store.read(GRAPH, 1)).contains(bytes(20));
    }

    @Test
    void aReaderMayStopEarlyOrFailButNeverHidesDamage() {
        ResultReader<Integer> first = (in, size) -> in.read();
        ResultReader<Integer> failing = (in, size) -> {
            throw new IllegalStateException("unknown class");
        };
        store.store(GRAPH, 1, new byte[] {7, 8});
        store.store(GRAPH, 2, new ResultBytes(2, 12345, out -> out.write(new byte[] {7, 8})), () -> {});

        assertThat(store.read(GRAPH, 1, first)).contains(7);
        assertThatThrownBy(() -> store.read(GRAPH, 1, failing)).hasMessage("unknown class");
        assertThat(store.read(GRAPH, 2, first)).isEmpty();
        assertThat(store.read(GRAPH, 2, failing)).isEmpty();
    }

    private Optional<byte[]> storeAs(long life, byte[] result, Runnable whileWriting) {
        ResultBytes bytes = ResultBytes.of(result);
        return store.asIncarnation(
                GRAPH,
                life,
                0,
                bytes,
                isCurrent -> store.storeFirst(
                        GRAPH,
                        0,
                        bytes,
                        () -> {
                            isCurrent.run();
                            whileWriting.run();
                        },
                        ResultReader::bytes));
    }

    @Test
    void anAttemptOfADeletedGraphStoresNothingForTheNextGraphOfItsName() {
        store.retire(GRAPH, 1);
        store.delete(GRAPH);

        assertThatThrownBy(() -> storeAs(1, bytes(10), () -> {})).isInstanceOf(CancellationException.class);
        assertThat(storeAs(2, bytes(20), () -> {})).isEmpty();
        assertThat(store.read(GRAPH, 0)).contains(bytes(20));
        assertThat(store.graphs(any -> true)).containsExactly(GRAPH);
    }

    @Test
    void neitherDoesOneThatStandsStillJustBeforeItsResultBecomesVisible() {
        assertThatThrownBy(() -> storeAs(1, bytes(10), () -> {
                    store.retire(GRAPH, 1);
                    store.delete(GRAPH);
                    store.store(GRAPH, 1, bytes(20));
                }))
                .isInstanceOf(CheckpointException.class);

        assertThat(store.read(GRAPH, 0)).isEmpty();
    }

    @Test
    void anIncarnationThatIsImportedAgainStoresAgain() {
        store.retire(GRAPH, 1);
        store.reinstate(GRAPH, 1);

        assertThat(storeAs(1, bytes(10), () -> {})).isEmpty();
    }

    @Test
    void aNodeTakesAnEmptyMountPointForNeitherAnEmptyStoreNorAPlaceToWrite() throws IOException {
        StoreLocation place = StoreLocation.of(directory);
        CheckpointStore ofNode = CheckpointStore.ofNode(place);
        List<Runnable> accesses = List.of(
                () -> ofNode.read(GRAPH, 1),
                () -> ofNode.size(GRAPH, 1),
                () -> ofNode.locate(GRAPH, 1),
                () -> ofNode.store(GRAPH, 1, bytes(10)),
                () -> ofNode.retire(GRAPH, 1),
                () -> ofNode.delete(GRAPH),
                () -> new GivenValues(ofNode, GRAPH).hold(2, GRAPH, 1, 0));

        accesses.forEach(access -> assertThatThrownBy(access::run).isInstanceOf(StoreAwayException.class));
        assertThat(directory).isEmptyDirectory();

        StoreMarker.establish(place);
        assertThat(ofNode.read(GRAPH, 1)).isEmpty();
    }

    @Test
    void aReadErrorDoesNotLetALaterAttemptReplaceTheFirstResult() throws IOException {
        StoreMarker.establish(StoreLocation.of(directory));
        CheckpointStore ofNode = CheckpointStore.ofNode(StoreLocation.of(directory));
        ofNode.store(GRAPH, 1, bytes(10));

        assertThatThrownBy(() -> ofNode.storeFirst(GRAPH, 1, ResultBytes.of(bytes(20)), () -> {}, (in, size) -> {
                    throw new IOException("Stale file handle");
                }))
                .isInstanceOf(StoreAwayException.class);

        assertThat(ofNode.read(GRAPH, 1)).contains(bytes(10));
    }
}

package io.akkord.stream.internal.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.internal.WorkerEnvironment;
import io.akkord.api.internal.bytes.PackedWriter;
import io.akkord.api.internal.memory.MemoryBudget;
import io.akkord.api.internal.scratch.Provisions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Moves a partition between two workers that both keep their replicas. */
class ReplicasTest {

    private static final int BEYOND_HEAP = 5 << 20;
    private static final int BEYOND_LOG = 1 << 20;
    private static final byte[] COUNTER = {0};

    @TempDir
    Path scratch;

    @TempDir
    Path state;

    private final PartitionId id = new PartitionId(StateFolder.create("turns"), 0, 0);
    private StateVersion version = StateVersion.EMPTY;
    private byte batches;
    private Provisions a;
    private Provisions b;

    @BeforeEach
    void start() {
        Provisions.Limits limits = new Provisions.Limits(1 << 20, 1, List.of("*"));
        a = new Provisions(scratch, limits, bytes -> {}, state::toString);
        b = new Provisions(scratch, limits, bytes -> {}, state::toString);
    }

    @AfterEach
    void stop() {
        a.close();
        b.close();
    }

    /** Checks what the earlier batches have written, adds an entry, and deletes the obsolete files. */
    private void batch(Provisions worker, int bytes) throws Exception {
        new WorkerEnvironment(worker).bind().call(() -> {
            version = Replicas.ofWorker().use(id, version, replica -> {
                assertThat(replica.store().get(COUNTER)).isEqualTo(batches == 0 ? null : new byte[] {batches});
                for (byte earlier = 1; earlier <= batches; earlier++) {
                    assertThat(replica.store().get(new byte[] {earlier})).isNotNull();
                }
                byte[] key = {++batches};
                return replica.commit(
                        batches,
                        new PackedWriter()
                                .sized(COUNTER)
                                .sized(key)
                                .sized(key)
                                .sized(new byte[bytes])
                                .toBytes());
            });
            id.folder().retain(List.of(version), batches + 1);
            return null;
        });
    }

    private List<Path> files(Path folder, String ending) throws Exception {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.filter(file -> file.toString().endsWith(ending)).toList();
        }
    }

    private static void delete(List<Path> files) {
        assertThat(files).isNotEmpty().allSatisfy(Files::delete);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, BEYOND_HEAP})
    void workersThatTakeTurnsSeeAllChangesAcrossSnapshotsAndCleanUps(int firstBytes) throws Exception {
        batch(a, firstBytes);
        for (int turn = 1; turn < 24; turn++) {
            batch(turn % 2 == 0 ? a : b, turn % 3 == 0 ? BEYOND_LOG : 1);
        }
    }

    @Test
    void theTemporaryFileOfAKilledWorkerIsDeletedButNotThatOfALiveOne() throws Exception {
        batch(a, 1);
        Path folder = state.resolve(id.folder().name());
        Path live = Files.writeString(folder.resolve(".live.tmp"), "half");
        Path abandoned = Files.writeString(folder.resolve(".abandoned.tmp"), "half");
        Files.setLastModifiedTime(abandoned, FileTime.fromMillis(0));

        batch(a, 1);

        assertThat(files(state, ".tmp")).containsExactly(live);
    }

    @Test
    void aReturnReadsOnlyTheMissedChangeLogs() throws Exception {
        batch(a, 1);
        batch(a, 1);
        List<Path> known = files(state, ".log");
        batch(b, 1);

        delete(known);
        batch(a, 1);
    }

    @Test
    void aReturnAfterASnapshotDownloadsOnlyTheNewTables() throws Exception {
        batch(a, BEYOND_HEAP);
        List<Path> known = files(state, ".sst");
        batch(b, BEYOND_LOG);
        assertThat(version.logs()).isZero();

        delete(known);
        batch(a, 1);
    }

    @Test
    void aReturnDownloadsATableThatTheWorkerNoLongerHas() throws Exception {
        batch(a, BEYOND_HEAP);
        batch(b, BEYOND_LOG);

        delete(files(a.scratch(), ".sst"));
        batch(a, 1);
    }

    @Test
    void theCacheOfRocksDbCountsInTheWorkersBudget() throws Exception {
        batch(a, BEYOND_HEAP);
        batch(a, 1);
        assertThat(MemoryBudget.of(new WorkerEnvironment(a)).free())
                .isLessThan(a.limits().workingMemory());
    }
}

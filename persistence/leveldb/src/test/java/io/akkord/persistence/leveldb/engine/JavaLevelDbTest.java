package io.akkord.persistence.leveldb.engine;

import static io.akkord.persistence.leveldb.engine.Workload.bytes;
import static io.akkord.persistence.leveldb.engine.Workload.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.persistence.leveldb.LevelDbEngine;
import io.akkord.persistence.leveldb.file.DatabaseFiles;
import io.akkord.persistence.leveldb.file.FileNames;
import io.akkord.persistence.leveldb.file.Manifest;
import io.akkord.persistence.store.ReadFailures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.DBException;
import org.iq80.leveldb.Options;
import org.iq80.leveldb.ReadOptions;
import org.iq80.leveldb.Snapshot;
import org.iq80.leveldb.WriteBatch;
import org.iq80.leveldb.WriteOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JavaLevelDbTest {

    private static final long SEED = Long.getLong("seed", 1);

    @TempDir
    Path directory;

    private final Random random = new Random(SEED);
    private final NavigableMap<String, String> oracle = new TreeMap<>();

    private DB open(int writeBuffer) throws IOException {
        Options options = new Options().writeBufferSize(writeBuffer);
        return JavaLevelDb.open(directory, options, new SimulatedDisk(directory), Runnable::run);
    }

    private void write(DB db, Workload workload, int batches) throws IOException {
        for (int i = 0; i < batches; i++) {
            try (WriteBatch batch = db.createWriteBatch()) {
                db.write(workload.fill(batch, oracle));
            }
        }
    }

    private void assertAgrees(DB db, Workload workload) throws IOException {
        String first = workload.key();
        assertThat(Workload.read(db).equals(oracle)).as("seed %d", SEED).isTrue();
        assertThat(Workload.read(db, new ReadOptions(), first).equals(oracle.tailMap(first)))
                .as("seed %d", SEED)
                .isTrue();
        for (int i = 0; i < 500; i++) {
            String key = workload.key();
            assertThat(text(db.get(bytes(key)))).as("seed %d", SEED).isEqualTo(oracle.get(key));
        }
    }

    @Test
    void bothEnginesInTurnAgreeWithASortedMap() throws IOException {
        for (int turn = 0; turn < 8; turn++) {
            Workload workload = new Workload(random, 3000, turn / 2 == 2 ? 100_000 : 300);
            Options options = new Options().writeBufferSize(1 << 16).paranoidChecks(true);
            try (DB db = turn % 2 == 0
                    ? open(turn == 4 ? 1 << 20 : 1 << 13)
                    : LevelDbEngine.ofThisMachine().open(directory, options)) {
                assertAgrees(db, workload);
                write(db, workload, turn / 2 == 2 ? 20 : 1500);
                assertAgrees(db, workload);
            }
            assertThat(DatabaseFiles.read(directory).damages()).isEmpty();
        }
        assertThat(Manifest.of(directory).tables().values()).anyMatch(table -> table.level() > 1);
    }

    @Test
    void aSnapshotOutlastsCompactionsAndItsTablesGoAfterIt() throws IOException {
        Workload workload = new Workload(random, 100, 300);
        try (DB db = open(4096)) {
            write(db, workload, 100);
            Map<String, String> then = new TreeMap<>(oracle);
            try (Snapshot snapshot = db.getSnapshot()) {
                write(db, workload, 300);
                assertThat(Workload.read(db, new ReadOptions().snapshot(snapshot), ""))
                        .isEqualTo(then);
            }
            write(db, workload, 100);
        }
        assertThat(directory.toFile().list())
                .filteredOn(FileNames::isTable)
                .hasSize(Manifest.of(directory).tables().size());
    }

    @Test
    void aReaderSeesWholeBatchesWhileAnotherThreadWritesAndCompacts() throws IOException {
        try (DB db = JavaLevelDb.open(directory, new Options().writeBufferSize(1 << 15))) {
            CompletableFuture<Void> writing = CompletableFuture.runAsync(() -> {
                for (int round = 0; round < 500; round++) {
                    WriteBatch batch = db.createWriteBatch();
                    for (int key = 0; key < 20; key++) {
                        batch.put(bytes("key" + key), bytes("round " + round));
                    }
                    db.write(batch);
                }
            });
            while (!writing.isDone()) {
                Map<String, String> seen = Workload.read(db);
                assertThat(seen.size()).isIn(0, 20);
                assertThat(Set.copyOf(seen.values())).hasSizeLessThan(2);
            }
            writing.join();
            assertThat(text(db.get(bytes("key7")))).isEqualTo("round 499");
        }
    }

    @Test
    void anInterruptedThreadOpensWritesAndReadsAndStaysInterrupted() throws IOException {
        Workload workload = new Workload(random, 100, 300);
        Options options = new Options().writeBufferSize(4096);
        Thread.currentThread().interrupt();
        try {
            for (int life = 0; life < 2; life++) {
                try (DB db = JavaLevelDb.open(directory, options, new LocalDisk(), Runnable::run)) {
                    write(db, workload, 50);
                    db.write(workload.fill(db.createWriteBatch(), oracle), new WriteOptions().sync(true));
                    assertAgrees(db, workload);
                }
            }
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }
    }

    @Test
    void theCallersArraysAreNotShared() throws IOException {
        try (DB db = open(4096)) {
            byte[] key = bytes("key");
            byte[] value = bytes("value");
            WriteBatch batch = db.createWriteBatch().put(key, value);
            List.of(key, value).forEach(array -> Arrays.fill(array, (byte) 0));
            db.write(batch);
            Map.Entry<byte[], byte[]> entry = db.iterator().next();
            List.of(db.get(bytes("key")), entry.getKey(), entry.getValue())
                    .forEach(array -> Arrays.fill(array, (byte) 0));

            assertThat(Workload.read(db)).isEqualTo(Map.of("key", "value"));
        }
    }

    @Test
    void aFlippedBitInATableIsDamageOrChangesNothing() throws IOException {
        try (DB db = open(1 << 20)) {
            write(db, new Workload(random, 10, 40), 5);
        }
        open(1 << 20).close();
        Path table = directory.resolve(
                Manifest.of(directory).tables().values().iterator().next().fileName());
        byte[] intact = Files.readAllBytes(table);
        for (int at = 0; at < intact.length; at++) {
            byte[] flipped = intact.clone();
            flipped[at] ^= (byte) (1 << random.nextInt(8));
            Files.write(table, flipped);
            try (DB db = open(1 << 20)) {
                assertThat(Workload.read(db)).as("seed %d, byte %d", SEED, at).isEqualTo(oracle);
            } catch (DBException e) {
                assertThat(e).hasMessageStartingWith("Corruption: ").matches(ReadFailures::isDamage);
            }
        }
    }

    @Test
    void neitherALockedNorAClosedDatabaseCountsAsDamaged() throws IOException {
        DB db = open(4096);
        assertThatThrownBy(() -> open(4096)).hasMessageContaining("locked").matches(e -> !ReadFailures.isDamage(e));
        db.close();

        assertThatThrownBy(() -> db.get(bytes("key"))).matches(e -> !ReadFailures.isDamage(e));
        assertThatThrownBy(() -> db.delete(bytes("key"))).matches(e -> !ReadFailures.isDamage(e));
    }

    @Test
    void filesWithoutACurrentManifestAreNeverReplacedByAnEmptyDatabase() throws IOException {
        open(4096).close();
        Files.delete(directory.resolve(FileNames.CURRENT));

        assertThatThrownBy(() -> open(4096)).hasMessageContaining("CURRENT").matches(ReadFailures::isDamage);
    }
}

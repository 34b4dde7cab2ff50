package io.akkord.persistence.leveldb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.GraphStatus;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.persistence.chain.Chain;
import io.akkord.persistence.chain.HighWaterMark;
import io.akkord.persistence.manage.JournalEdit;
import io.akkord.persistence.schema.GraphEventSchema;
import io.akkord.persistence.store.IndexedState;
import io.akkord.persistence.store.JournalEntry;
import io.akkord.persistence.store.JournalVersionException;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.BufferUnderflowException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.Options;
import org.iq80.leveldb.WriteBatch;
import org.iq80.leveldb.WriteOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LevelDbMigrationTest {

    private static final GraphEvent OPENED = new GraphEvent.GraphResumed("ada", 6);
    private static final GraphEvent BEGUN = new GraphEvent.EpochStarted(1, "here", 1);
    private static final GraphEvent FAILED = new GraphEvent.GraphCompleted(GraphStatus.State.FAILED, "", 5);

    private static final class Killed extends Error {}

    @TempDir
    Path directory;

    /** Writes graphs without states, of which every tenth has ended, and a state without a graph. Returns the right states. */
    private static Map<String, IndexedState> writeOld(Path journal, int graphs) throws IOException {
        Map<String, IndexedState> expected = new HashMap<>();
        try (DB db = LevelDbFiles.open(Files.createDirectories(journal), new Options().createIfMissing(true));
                WriteBatch batch = db.createWriteBatch()) {
            HistoryNumbers numbers = new HistoryNumbers(db, Map.of());
            for (int i = 0; i < graphs; i++) {
                boolean hasEnded = i % 10 == 0;
                String id = "graph|g" + i;
                Chain chain = new Chain(id, null);
                chain.endReplay(0);
                List<byte[]> events =
                        List.of(stored(id, chain, 1, OPENED), stored(id, chain, 2, hasEnded ? FAILED : BEGUN));
                new StoredHistories(db, numbers).append(batch, id, 1, events);
                expected.put("g" + i, hasEnded ? new IndexedState("FAILED", 5) : IndexedState.OPEN);
            }
            IndexKeys.put(batch::put, "deleted", IndexedState.OPEN);
            numbers.commit(batch, new WriteOptions());
        }
        return expected;
    }

    private static byte[] stored(String id, Chain chain, int number, GraphEvent event) {
        return StoredMessages.bytes(
                id, JournalEntry.of(number, chain.append(GraphEventSchema.INSTANCE.encode(event)), 1));
    }

    private static Path versionOf(Path journal) throws IOException {
        return Files.createDirectories(HighWaterMark.directoryBeside(journal)).resolve("version");
    }

    private static Map<String, IndexedState> states(Path journal) {
        try (LevelDbJournalReader reader = LevelDbJournalReader.open(journal)) {
            return reader.states().orElseThrow();
        }
    }

    private static void assertMigrated(Path journal, Map<String, IndexedState> expected) throws IOException {
        assertThat(states(journal)).isEqualTo(expected);
        assertThat(versionOf(journal)).hasContent("5");
    }

    /** Reads the ids as all earlier releases do at their start. */
    private static void scanAsEarlierReleases(Path journal) throws IOException {
        try (DB db = LevelDbFiles.open(journal, new Options())) {
            LevelDbScan.from(
                    db,
                    LevelDbKey.firstId().toBytes(),
                    (key, _) -> LevelDbKey.of(key).namesAnId());
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4})
    void anEarlierJournalIsMigratedForANodeButNotForAReader(int version) throws IOException {
        Path journal = directory.resolve("journal");
        Map<String, IndexedState> expected = writeOld(journal, 20);
        Files.writeString(versionOf(journal), version + "\n");

        LevelDbPreflight.inspect(journal);
        assertThat(states(journal)).containsOnlyKeys("deleted");
        assertThat(versionOf(journal)).hasContent("" + version);

        LevelDbPreflight.check(journal, 0);
        assertMigrated(journal, expected);
        scanAsEarlierReleases(journal);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void releasesThatReadNoVersionFailOnTheirMigratedJournalEvenAfterARewrite(boolean byNode) throws IOException {
        Path journal = directory.resolve("journal");
        Map<String, IndexedState> expected = writeOld(journal, 20);
        scanAsEarlierReleases(journal);

        if (byNode) {
            LevelDbPreflight.check(journal, 0);
        }
        try (JournalEdit edit = JournalEdit.open(journal)) {
            edit.apply();
        }

        assertMigrated(journal, expected);
        assertThatThrownBy(() -> scanAsEarlierReleases(journal)).isInstanceOf(BufferUnderflowException.class);
    }

    @Test
    void aNewerJournalIsNeitherOpenedNorRewritten() throws IOException {
        Path journal = directory.resolve("journal");
        writeOld(journal, 1);
        Files.writeString(versionOf(journal), "6\n");

        assertThatThrownBy(() -> LevelDbPreflight.check(journal, 0)).isInstanceOf(JournalVersionException.class);
        assertThatThrownBy(() -> JournalEdit.open(journal)).isInstanceOf(JournalVersionException.class);
        assertThat(versionOf(journal)).hasContent("6");
    }

    @Test
    void theNextStartFinishesAMigrationThatWasKilledAtAnyPoint() throws IOException {
        int graphs = 2100;
        Path counted = directory.resolve("counted");
        writeOld(counted, graphs);
        int calls = migrateUntil(counted, Integer.MAX_VALUE);
        Random random = new Random(102);
        for (int run = 0; run < 20; run++) {
            Path journal = directory.resolve("journal" + run);
            Map<String, IndexedState> expected = writeOld(journal, graphs);
            int point = 1 + random.nextInt(calls);

            assertThatThrownBy(() -> migrateUntil(journal, point)).isInstanceOf(Killed.class);
            LevelDbPreflight.check(journal, 0);

            assertMigrated(journal, expected);
        }
    }

    /** Returns the number of calls to the database, unless the one with this number is reached. */
    private static int migrateUntil(Path journal, int point) throws IOException {
        AtomicInteger calls = new AtomicInteger();
        try (DB db = LevelDbFiles.open(journal, new Options())) {
            DB mortal = (DB) Proxy.newProxyInstance(
                    DB.class.getClassLoader(), new Class<?>[] {DB.class}, (_, method, arguments) -> {
                        if (calls.incrementAndGet() == point) {
                            throw new Killed();
                        }
                        return method.invoke(db, arguments);
                    });
            LevelDbMigration.run(mortal, new LevelDbVersion(journal));
        }
        return calls.get();
    }

    @Test
    void aHundredThousandGraphsAreIndexed() throws IOException {
        Path journal = directory.resolve("journal");
        Map<String, IndexedState> expected = writeOld(journal, 100_000);

        LevelDbPreflight.check(journal, 0);

        assertMigrated(journal, expected);
    }
}

package io.akkord.persistence.leveldb;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.persistence.chain.ChainPosition;
import io.akkord.persistence.chain.ChainedJournal;
import io.akkord.persistence.chain.Damage;
import io.akkord.persistence.chain.HighWaterMark;
import io.akkord.persistence.chain.JournalRecord;
import io.akkord.persistence.manage.JournalEdit;
import io.akkord.persistence.manage.JournalRepair;
import io.akkord.persistence.replay.GraphJournal;
import io.akkord.persistence.schema.GraphEventSchema;
import io.akkord.persistence.store.JournalEntry;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.Options;
import org.iq80.leveldb.WriteBatch;
import org.iq80.leveldb.WriteOptions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A crash is a copy of the open journal. A power failure also blanks sectors of the marks that were not synced. */
class UnsyncedMarksTest {

    private static final String OLD = "graph|old";
    private static final String YOUNG = "graph|young";
    private static final String BOOK = "000001.marks";

    @TempDir
    Path directory;

    private final Deque<Runnable> timers = new ArrayDeque<>();
    private Path journal;
    private DB db;
    private HistoryNumbers numbers;
    private UnsyncedMarks unsynced;

    /** The old graph has sectors 0 and 1, and the next one gets 2 and 3. */
    @BeforeEach
    void openWithOneSyncedMark() throws IOException {
        journal = directory.resolve("journal");
        new LevelDbVersion(journal).makeCurrent();
        db = LevelDbFiles.open(journal, new Options().createIfMissing(true));
        numbers = new HistoryNumbers(db, Map.of());
        unsynced = new UnsyncedMarks(db, journal, timers::add);
        begin(OLD);
        timers.remove().run();
    }

    @AfterEach
    void close() throws IOException {
        unsynced.close();
        db.close();
    }

    private static Path marks(Path journal) {
        return HighWaterMark.directoryBeside(journal);
    }

    private JournalRecord begin(String id) throws IOException {
        try (ChainedJournal<GraphEvent> entity = ChainedJournal.open(id, GraphEventSchema.INSTANCE, marks(journal));
                WriteBatch batch = db.createWriteBatch()) {
            assertThat(entity.replayed(0)).isEmpty();
            JournalRecord record = entity.eventAdapter().toJournal(new GraphEvent.GraphSealed(numbers.drops()));
            int number = numbers.assign(id);
            batch.put(LevelDbKey.event(number, 1).toBytes(), StoredMessages.bytes(id, JournalEntry.of(1, record, 1)));
            batch.put(
                    LevelDbKey.counter(number).toBytes(),
                    ByteBuffer.allocate(8).putLong(1).array());
            unsynced.note(batch, id);
            numbers.commit(batch, new WriteOptions());
            unsynced.batchEnded();
            entity.committed();
            return record;
        }
    }

    private void prune(String id) throws IOException {
        HighWaterMark.delete(marks(journal), id);
        try (WriteBatch batch = db.createWriteBatch()) {
            numbers.drop(Map.of(id, 1L), batch, new WriteOptions());
        }
    }

    private Path crashLosingSectors(int from, int to) throws IOException {
        Path copy = Files.createDirectory(directory.resolve("crashed"));
        for (Path file : LevelDbFiles.data(journal)) {
            Files.copy(file, copy.resolve(file.getFileName()));
        }
        byte[] book = Files.readAllBytes(marks(journal).resolve(BOOK));
        Arrays.fill(book, from * 512, to * 512, (byte) 0);
        Files.write(Files.createDirectory(marks(copy)).resolve(BOOK), book);
        new LevelDbVersion(copy).makeCurrent();
        return copy;
    }

    private static Optional<Damage> verify(Path journal, String id) {
        try (GraphJournal histories = GraphJournal.open(journal)) {
            assertThat(histories.highestSequenceNumber(id)).isEqualTo(1);
            return histories.history(id).damage();
        }
    }

    private static Optional<Damage> restart(Path journal, String id, JournalRecord record) {
        LevelDbPreflight.check(journal, 0);
        try (ChainedJournal<GraphEvent> entity = ChainedJournal.open(id, GraphEventSchema.INSTANCE, marks(journal))) {
            assertThat(entity.mayHaveSnapshot()).isTrue();
            entity.eventAdapter().fromJournal(record, "");
            return entity.replayed(1);
        }
    }

    @ParameterizedTest
    @CsvSource({"2,2", "2,3", "3,4", "2,4"})
    void aYoungGraphIsHealthyWhateverPartOfItsMarkIsLost(int from, int to) throws IOException {
        JournalRecord record = begin(YOUNG);
        Path crashed = crashLosingSectors(from, to);

        assertThat(verify(crashed, YOUNG)).isEmpty();
        assertThat(restart(crashed, YOUNG, record)).isEmpty();
        assertThat(HighWaterMark.read(marks(crashed), YOUNG)).contains(record.place());
    }

    @Test
    void theMissingMarkOfAnOlderGraphIsDamageBeforeAndAfterARestart() throws IOException {
        begin(YOUNG);
        Path crashed = crashLosingSectors(0, 4);
        assertThat(verify(crashed, OLD).orElseThrow().message()).contains("is missing");

        LevelDbPreflight.check(crashed, 0);

        assertThat(verify(crashed, OLD).orElseThrow().message()).contains("is missing");
    }

    @Test
    void aRestartKeepsTheMarkThatSurvivedAndExcusesNoLaterLoss() throws IOException {
        JournalRecord record = begin(YOUNG);
        Path crashed = crashLosingSectors(0, 0);

        LevelDbPreflight.check(crashed, 0);

        assertThat(HighWaterMark.read(marks(crashed), YOUNG)).contains(record.place());
        HighWaterMark.delete(marks(crashed), YOUNG);
        assertThat(verify(crashed, YOUNG)).isPresent();
    }

    @Test
    void aRepairAndAnEditBeforeTheRestartLeaveAYoungGraphHealthy() throws IOException {
        JournalRecord record = begin(YOUNG);
        Path crashed = crashLosingSectors(2, 4);

        new JournalRepair(crashed, directory.resolve("snapshots")).keep(OLD, GraphEventSchema.INSTANCE, 1);
        try (JournalEdit edit = JournalEdit.open(crashed)) {
            edit.drop(OLD).apply();
        }

        assertThat(restart(crashed, YOUNG, record)).isEmpty();
    }

    @Test
    void theNamesakeOfAPrunedGraphGetsItsMarkBackAndAPrunedGraphGetsNone() throws IOException {
        begin(YOUNG);
        prune(YOUNG);
        prune(OLD);
        JournalRecord record = begin(OLD);
        Path crashed = crashLosingSectors(4, 6);

        assertThat(HighWaterMark.ids(marks(crashed))).isEmpty();
        assertThat(restart(crashed, OLD, record)).isEmpty();
        assertThat(HighWaterMark.ids(marks(crashed))).containsExactly(OLD);
    }

    @Test
    void aMarkThatAKilledProcessLeftBeforeTheFirstCommitCountsAsUnsynced() throws IOException {
        try (HighWaterMark mark = HighWaterMark.open(marks(journal), YOUNG)) {
            mark.reset(ChainPosition.origin(YOUNG));
        }
        begin(YOUNG);

        assertThat(verify(crashLosingSectors(2, 4), YOUNG)).isEmpty();
    }

    @Test
    void newGraphsShareOneTimerAndAnIdleJournalHasNone() throws IOException {
        begin(YOUNG);
        begin("graph|younger");
        assertThat(timers).hasSize(1);

        timers.remove().run();
        unsynced.batchEnded();

        assertThat(timers).isEmpty();
        assertThat(UnsyncedMarks.read(db)).isEmpty();
    }
}

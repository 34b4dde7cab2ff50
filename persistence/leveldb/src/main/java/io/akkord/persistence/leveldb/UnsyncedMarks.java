package io.akkord.persistence.leveldb;

import akka.actor.ActorSystem;
import akka.dispatch.Dispatchers;
import io.akkord.persistence.chain.HighWaterMark;
import io.akkord.persistence.chain.HighWaterMarkFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.DBException;
import org.iq80.leveldb.WriteBatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Syncs the high-water marks of new histories together. The first commit of a history also stores a note that its mark may
 * not be on disk. A second later the marks are synced, and only then are their notes deleted. So at every moment each
 * history has a durable mark or a durable note, and a mark that is missing without a note is damage.
 *
 * <p>Each note has a serial number, so deleting the note of a pruned history never affects a new history of the same id. The
 * journal's thread adds notes, and a thread of the blocking dispatcher syncs. No timer runs while there are no notes.
 */
final class UnsyncedMarks implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(UnsyncedMarks.class);
    private static final Duration DELAY = Duration.ofSeconds(1);

    private final DB db;
    private final HighWaterMarkFiles files;
    private final Executor later;
    private final Map<Long, String> inBatch = new TreeMap<>();
    private final NavigableMap<Long, String> written = new ConcurrentSkipListMap<>();
    private final AtomicBoolean isScheduled = new AtomicBoolean();
    private long serial;

    UnsyncedMarks(DB db, Path journal, Executor later) {
        NavigableMap<Long, String> left = read(db);
        this.db = db;
        this.later = later;
        this.serial = left.isEmpty() ? 0 : left.lastKey();
        this.files = HighWaterMarkFiles.use(HighWaterMark.directoryBeside(journal));
        files.deferSyncs(true);
    }

    /** Runs a sync after the delay, on a thread that may block. */
    static Executor timer(ActorSystem system) {
        return sync -> system.scheduler()
                .scheduleOnce(DELAY, sync, system.dispatchers().lookup(Dispatchers.DefaultBlockingDispatcherId()));
    }

    /** The notes in a database. If they cannot be read, no missing mark is excused, and the other histories stay usable. */
    static NavigableMap<Long, String> read(DB db) {
        try {
            return new IndexKeys(db).unsyncedMarks();
        } catch (UncheckedIOException e) {
            LOG.warn("the journal's list of unsynced high-water marks cannot be read: {}", e.getMessage());
            return Collections.emptyNavigableMap();
        }
    }

    /**
     * Completes what a crash has left, before any entity reads its mark.
     *
     * @param histories the persistence ids that the database still has
     */
    static void recover(DB db, Path journal, Set<String> histories) throws IOException {
        Map<Long, String> notes = read(db);
        if (notes.isEmpty()) {
            return;
        }
        try (HighWaterMarkFiles files = HighWaterMarkFiles.use(HighWaterMark.directoryBeside(journal))) {
            HighWaterMark.restore(
                    files, notes.values().stream().filter(histories::contains).toList());
        }
        delete(db, notes.keySet());
    }

    private static void delete(DB db, Set<Long> serials) throws IOException {
        try (WriteBatch batch = db.createWriteBatch()) {
            serials.forEach(each -> IndexKeys.deleteUnsyncedMark(batch, each));
            db.write(batch);
        }
    }

    /** Adds a note to a batch with events of this id, if its mark is new. */
    void note(WriteBatch batch, String persistenceId) {
        if (files.claim(persistenceId)) {
            inBatch.put(++serial, persistenceId);
            IndexKeys.putUnsyncedMark(batch::put, serial, persistenceId);
        }
    }

    /** To be called after each batch, also after one that failed. */
    void batchEnded() {
        if (inBatch.isEmpty()) {
            return;
        }
        written.putAll(inBatch);
        inBatch.clear();
        if (isScheduled.compareAndSet(false, true)) {
            later.execute(this::sync);
        }
    }

    /** After a failure the notes stay until the next start, because a repeated sync may succeed without writing anything. */
    private synchronized void sync() {
        isScheduled.set(false);
        Map<Long, String> notes = new TreeMap<>();
        written.forEach(notes::put);
        if (notes.isEmpty()) {
            return;
        }
        notes.keySet().forEach(written::remove);
        try {
            files.sync(notes.values());
            delete(db, notes.keySet());
        } catch (IOException | DBException e) {
            LOG.warn(
                    "{} new high-water marks cannot be synced; the next start writes them again: {}",
                    notes.size(),
                    e.toString());
        }
    }

    /** Must precede the closing of the database. A timer that fires later finds nothing to do. */
    @Override
    public void close() {
        files.deferSyncs(false);
        sync();
        files.close();
    }
}

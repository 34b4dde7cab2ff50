package io.akkord.persistence.leveldb;

import akka.protobufv3.internal.InvalidProtocolBufferException;
import io.akkord.persistence.index.IndexedStates;
import io.akkord.persistence.store.GraphHistories;
import io.akkord.persistence.store.IndexedState;
import io.akkord.persistence.store.JournalEntry;
import io.akkord.persistence.store.JournalUnavailableException;
import io.akkord.persistence.store.Series;
import io.akkord.persistence.store.StoredName;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.DBException;
import org.iq80.leveldb.Options;
import org.iq80.leveldb.WriteBatch;
import org.iq80.leveldb.WriteOptions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes what a journal still holds into a new directory, in Akka's layout, without what cannot be read. Ids get new
 * consecutive numbers: Akka gives the next id a number by counting them, which would hit a used one if an id was lost.
 * The states of the graphs in the index are derived from the events that are copied.
 */
public final class LevelDbRewriter {

    private static final Logger LOG = LoggerFactory.getLogger(LevelDbRewriter.class);
    private static final int BATCH = 256;

    private LevelDbRewriter() {}

    /**
     * Copies all ids.
     *
     * @param target a directory that does not exist yet
     * @param keep for some ids, the last sequence number to copy; others are copied as far as they can be read, and keep
     *     their counters, so that a loss stays visible
     * @param anew whole histories that take the place of what some ids have, none empty
     * @throws JournalUnavailableException if the new directory cannot be written
     */
    public static void rewrite(
            LevelDbJournalReader reader, Path target, Map<String, Long> keep, Map<String, Series<JournalEntry>> anew) {
        try (DB db =
                LevelDbFiles.open(target, new Options().createIfMissing(true).errorIfExists(true))) {
            int number = LevelDbKey.FIRST_ID;
            Set<String> ids = new LinkedHashSet<>(reader.persistenceIds());
            ids.addAll(keep.keySet());
            for (String persistenceId : ids) {
                Series<JournalEntry> events = anew.get(persistenceId);
                if (events != null) {
                    add(db, persistenceId, number++, events);
                } else {
                    copy(reader, db, persistenceId, number++, keep.getOrDefault(persistenceId, Long.MAX_VALUE));
                }
            }
            try {
                copyIndex(reader, db, id -> keep.containsKey(id) || anew.containsKey(id), Map.of());
            } catch (UncheckedIOException e) {
                LOG.warn(
                        "the names of pruned graphs could only be partly copied, so the remaining names"
                                + " are no longer reserved: {}",
                        e.getMessage());
            }
        } catch (IOException | DBException e) {
            throw new JournalUnavailableException(
                    "the new journal " + target + " cannot be written: " + e.getMessage()
                            + "; check the free disk space and the permissions",
                    e);
        }
    }

    /**
     * Copies all ids but some, and adds others.
     *
     * @param target a directory that does not exist yet
     * @param dropped ids that are not copied
     * @param added whole histories, none empty
     * @param names records that take the place of what some graphs have, by their keys; an empty one frees the name
     * @throws JournalUnavailableException if the new directory cannot be written, or an id cannot be read as a whole
     */
    public static void rewrite(
            LevelDbJournalReader reader,
            Path target,
            Set<String> dropped,
            Map<String, Series<JournalEntry>> added,
            Map<String, Optional<StoredName>> names) {
        try (DB db =
                LevelDbFiles.open(target, new Options().createIfMissing(true).errorIfExists(true))) {
            int number = LevelDbKey.FIRST_ID;
            for (String persistenceId : reader.persistenceIds()) {
                if (!dropped.contains(persistenceId) && reader.highestSequenceNumber(persistenceId) > 0) {
                    copyWhole(reader, db, persistenceId, number++);
                }
            }
            for (Map.Entry<String, Series<JournalEntry>> each : added.entrySet()) {
                add(db, each.getKey(), number++, each.getValue());
            }
            copyIndex(reader, db, id -> dropped.contains(id) || added.containsKey(id), names);
        } catch (IOException | UncheckedIOException | DBException e) {
            throw new JournalUnavailableException(
                    "the new journal " + target + " cannot be written: " + e.getMessage()
                            + "; check the free disk space and the permissions",
                    e);
        }
    }

    /** @param isChanged whether the history of a persistence id changes, so that its entry no longer counts */
    private static void copyIndex(
            LevelDbJournalReader reader, DB db, Predicate<String> isChanged, Map<String, Optional<StoredName>> names) {
        try (Batch batch = new Batch(db)) {
            LevelDbMigration.fence(reader.index().db(), reader.version(), batch::put);
            UnsyncedMarks.read(reader.index().db()).forEach((n, id) -> IndexKeys.putUnsyncedMark(batch::put, n, id));
            reader.forEachName(name -> {
                if (!names.containsKey(name.key())) {
                    IndexKeys.put(batch::put, name);
                }
            });
            names.values().forEach(changed -> changed.ifPresent(name -> IndexKeys.put(batch::put, name)));
            reader.index().entries((key, entry) -> {
                String id = GraphHistories.idOfKey(key);
                if (reader.persistenceIds().contains(id) && !isChanged.test(id)) {
                    IndexKeys.put(batch::put, key, entry);
                }
            });
        }
    }

    /** A journal that is written from nothing, one history after the other. One thread. */
    public static final class NewJournal implements Closeable {
        private final DB db;
        private int number = LevelDbKey.FIRST_ID;

        /** @param target a directory that does not exist yet */
        public NewJournal(Path target) throws IOException {
            this.db = LevelDbFiles.open(
                    target, new Options().createIfMissing(true).errorIfExists(true));
        }

        /** @param events a whole history, not empty; it is durable when this returns */
        public void add(String persistenceId, Series<JournalEntry> events) throws IOException {
            try {
                LevelDbRewriter.add(db, persistenceId, number++, events);
            } catch (DBException e) {
                throw new IOException(e.getMessage(), e);
            }
        }

        /** Copies the names of pruned graphs; they are durable when this returns. */
        public void addNames(Consumer<Consumer<StoredName>> names) throws IOException {
            try (Batch batch = new Batch(db)) {
                names.accept(name -> IndexKeys.put(batch::put, name));
            } catch (DBException e) {
                throw new IOException(e.getMessage(), e);
            }
        }

        @Override
        public void close() throws IOException {
            db.close();
        }
    }

    private static void copyWhole(LevelDbJournalReader reader, DB db, String persistenceId, int number)
            throws IOException {
        try (Batch batch = new Batch(db)) {
            batch.enter(persistenceId, number, reader.highestSequenceNumber(persistenceId));
            reader.forEachStored(
                    persistenceId,
                    (sequenceNumber, value) -> batch.copy(LevelDbKey.event(number, sequenceNumber), value));
            batch.index(persistenceId, usedMillis(reader, persistenceId));
        }
    }

    private static void add(DB db, String persistenceId, int number, Series<JournalEntry> events) throws IOException {
        try (Batch batch = new Batch(db)) {
            long[] last = new long[1];
            events.forEach(event -> {
                last[0] = event.sequenceNumber();
                batch.put(LevelDbKey.event(number, last[0]), StoredMessages.bytes(persistenceId, event));
                batch.tracker.next(event.record());
            });
            batch.enter(persistenceId, number, last[0]);
            batch.index(persistenceId, System.currentTimeMillis());
        }
    }

    private static void copy(LevelDbJournalReader reader, DB db, String persistenceId, int number, long last)
            throws IOException {
        try (Batch batch = new Batch(db)) {
            batch.enter(persistenceId, number, Math.min(last, counter(reader, persistenceId)));
            try {
                reader.forEachStored(persistenceId, (sequenceNumber, value) -> {
                    if (sequenceNumber <= last) {
                        batch.copy(LevelDbKey.event(number, sequenceNumber), value);
                    }
                });
            } catch (UncheckedIOException e) {
                LOG.warn("the events of {} could only be partly copied: {}", persistenceId, e.getMessage());
                batch.isDamaged = last == Long.MAX_VALUE;
            }
            batch.index(persistenceId, usedMillis(reader, persistenceId));
        }
    }

    /** Only the index knows when a scattered value was last used. */
    private static long usedMillis(LevelDbJournalReader reader, String persistenceId) {
        try {
            return Optional.of(persistenceId)
                    .filter(GraphHistories::isGraph)
                    .flatMap(id -> reader.index().state(GraphHistories.keyOf(id)))
                    .map(IndexedState::endedMillis)
                    .orElseGet(System::currentTimeMillis);
        } catch (UncheckedIOException damaged) {
            return System.currentTimeMillis();
        }
    }

    private static long counter(LevelDbJournalReader reader, String persistenceId) {
        try {
            return reader.highestSequenceNumber(persistenceId);
        } catch (UncheckedIOException e) {
            LOG.warn("the counter of {} cannot be read: {}", persistenceId, e.getMessage());
            return 0;
        }
    }

    /** Writes that are handed to LevelDB a few hundred at a time; the last ones are synced, and with them all. */
    private static final class Batch implements AutoCloseable {
        private final DB db;
        private WriteBatch pending;
        private int size;
        private final IndexedStates.Tracker tracker = new IndexedStates.Tracker();
        private boolean isDamaged;

        Batch(DB db) {
            this.db = db;
            this.pending = db.createWriteBatch();
        }

        void enter(String persistenceId, int number, long counter) {
            put(LevelDbKey.id(number), persistenceId.getBytes(StandardCharsets.UTF_8));
            put(
                    LevelDbKey.counter(number),
                    ByteBuffer.allocate(8).putLong(counter).array());
        }

        /** Copies an event as Akka stored it. */
        void copy(LevelDbKey key, byte[] value) {
            put(key, value);
            try {
                tracker.next(StoredMessages.parse(value, key.sequenceNumber()).record());
            } catch (InvalidProtocolBufferException e) {
                isDamaged = true;
            }
        }

        /** Stores the state that the events of this batch give. A damaged graph counts as open, so that it is listed. */
        void index(String persistenceId, long usedMillis) {
            if (GraphHistories.isGraph(persistenceId)) {
                String key = GraphHistories.keyOf(persistenceId);
                (isDamaged ? Optional.of(IndexedState.OPEN) : tracker.state(key, usedMillis))
                        .ifPresent(state -> IndexKeys.put(this::put, key, state));
            }
        }

        void put(LevelDbKey key, byte[] value) {
            put(key.toBytes(), value);
        }

        void put(byte[] key, byte[] value) {
            pending.put(key, value);
            if (++size % BATCH == 0) {
                flush(false);
                pending = db.createWriteBatch();
            }
        }

        private void flush(boolean sync) {
            try (WriteBatch batch = pending) {
                db.write(batch, new WriteOptions().sync(sync));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public void close() {
            flush(true);
        }
    }
}

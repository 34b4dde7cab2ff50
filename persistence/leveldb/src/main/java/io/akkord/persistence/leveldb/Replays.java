package io.akkord.persistence.leveldb;

import io.akkord.persistence.store.JournalUnavailableException;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;
import org.iq80.leveldb.DB;

/**
 * Reads histories on other threads than the journal's, and keeps the database open meanwhile. If it were closed under them, the
 * native library would free what they are reading, and the whole process would die of a memory fault.
 */
final class Replays implements AutoCloseable {

    private final DB db;
    private final ReadWriteLock open = new ReentrantReadWriteLock();
    private volatile boolean closing;

    Replays(DB db) {
        this.db = db;
    }

    /** Hands over the stored events of a history from a first one up to a last sequence number. */
    void read(LevelDbKey first, long last, long most, Consumer<byte[]> receiver) {
        long[] left = {most};
        open.readLock().lock();
        try {
            requireOpen();
            LevelDbScan.from(db, first, true, (key, value) -> {
                if (key.id() != first.id() || key.sequenceNumber() > last || left[0] <= 0) {
                    return false;
                }
                requireOpen();
                receiver.accept(value);
                return --left[0] > 0 && key.sequenceNumber() < last;
            });
        } finally {
            open.readLock().unlock();
        }
    }

    private void requireOpen() {
        if (closing) {
            throw new JournalUnavailableException("the journal is being closed, because its actor system stops");
        }
    }

    /** Waits until no reader is left. Later ones are refused. */
    @Override
    @SuppressWarnings("LockNotBeforeTry") // Getting the lock is all that is needed.
    public void close() {
        closing = true;
        open.writeLock().lock();
        open.writeLock().unlock();
    }
}

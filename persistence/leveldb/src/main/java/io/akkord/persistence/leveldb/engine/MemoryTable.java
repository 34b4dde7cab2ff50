package io.akkord.persistence.leveldb.engine;

import io.akkord.persistence.leveldb.file.KeyVersion;
import java.util.NavigableSet;
import java.util.concurrent.ConcurrentSkipListSet;

/** The writes that only logs have on disk. One thread adds, and any thread reads. */
final class MemoryTable {

    /** What a version takes in memory beside its key and its value. */
    private static final int OVERHEAD = 96;

    private final NavigableSet<KeyVersion> versions = new ConcurrentSkipListSet<>();
    private final long log;
    private long bytes;

    /** @param log the number of the first log with these writes */
    MemoryTable(long log) {
        this.log = log;
    }

    long log() {
        return log;
    }

    void add(KeyVersion version) {
        versions.add(version);
        bytes += bytesOf(version);
    }

    static long bytesOf(KeyVersion version) {
        return (long) OVERHEAD + version.key().length + version.value().length;
    }

    /** For the thread that adds. */
    long bytes() {
        return bytes;
    }

    Cursor from(KeyVersion first) {
        return Cursor.of(versions.tailSet(first).iterator());
    }
}

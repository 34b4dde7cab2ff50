package io.akkord.persistence.leveldb.engine;

import io.akkord.persistence.leveldb.file.Batch;
import io.akkord.persistence.leveldb.file.FileNames;
import io.akkord.persistence.leveldb.file.KeyVersion;
import io.akkord.persistence.leveldb.file.LogFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Appends batches to the log, shows them to readers, and begins a new log when the table in memory is full. For any thread.
 *
 * <p>After a failure nobody knows what the log holds, and a repeated sync proves nothing. So the next write first stores
 * what is in memory as a table and retires the log. A batch that failed thus never appears behind a later one.
 */
final class LogWriter implements Closeable {

    private final Directory directory;
    private final Contents contents;
    private final Maintenance maintenance;
    private final Executor background;
    private final long memoryBytes;
    private Disk.@Nullable NewFile log;
    private long length;
    private boolean isSynced = true;

    /** Whether the logs hold exactly what is in memory. That is not known of those that were found at the opening. */
    private boolean isSound;

    LogWriter(Directory directory, Contents contents, Maintenance maintenance, Executor background, long memoryBytes) {
        this.directory = directory;
        this.contents = contents;
        this.maintenance = maintenance;
        this.background = background;
        this.memoryBytes = memoryBytes;
    }

    /** @param isDurable whether this batch and all earlier ones must be on disk when this returns */
    synchronized void write(Batch batch, boolean isDurable) throws IOException {
        makeRoom();
        long last = contents.lastSequence();
        byte[] record = batch.encode(last + 1);
        List<KeyVersion> versions = Batch.decode(ByteBuffer.wrap(record)).orElseThrow();
        byte[] stored = LogFile.encode(length, record);
        isSound = false;
        isSynced = false;
        Objects.requireNonNull(log).write(stored);
        length += stored.length;
        if (isDurable) {
            sync();
        }
        versions.forEach(contents.inMemory().getFirst()::add);
        contents.publish(last + versions.size());
        isSound = true;
    }

    /** Sees to it that there is a sound log with room for a batch. */
    synchronized void makeRoom() throws IOException {
        contents.requireOpen();
        boolean wasSound = isSound;
        if (wasSound && Math.max(length, contents.inMemory().getFirst().bytes()) < memoryBytes) {
            return;
        }
        maintenance.flush();
        isSound = false;
        if (wasSound) {
            sync();
        }
        beginLog();
        if (!wasSound) {
            maintenance.flush();
        }
        isSound = true;
        background.execute(maintenance::catchUp);
    }

    private void sync() throws IOException {
        if (!isSynced) {
            Objects.requireNonNull(log).sync();
            isSynced = true;
        }
    }

    private void beginLog() throws IOException {
        closeLog();
        long number = directory.newNumber();
        log = directory.create(FileNames.log(number));
        length = 0;
        isSynced = true;
        directory.syncEntries();
        contents.begin(new MemoryTable(number));
    }

    private void closeLog() throws IOException {
        Disk.NewFile old = log;
        log = null;
        if (old != null) {
            old.close();
        }
    }

    @Override
    public synchronized void close() throws IOException {
        try {
            if (isSound) {
                isSound = false;
                sync();
            }
        } finally {
            closeLog();
        }
    }
}

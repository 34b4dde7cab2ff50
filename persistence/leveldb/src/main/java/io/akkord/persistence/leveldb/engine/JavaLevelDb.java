package io.akkord.persistence.leveldb.engine;

import io.akkord.api.internal.DaemonThreads;
import io.akkord.persistence.leveldb.file.Batch;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Executor;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.DBException;
import org.iq80.leveldb.DBIterator;
import org.iq80.leveldb.Options;
import org.iq80.leveldb.Range;
import org.iq80.leveldb.ReadOptions;
import org.iq80.leveldb.Snapshot;
import org.iq80.leveldb.WriteBatch;
import org.iq80.leveldb.WriteOptions;
import org.jspecify.annotations.Nullable;

/**
 * An open database behind the interface of the native library, as far as the journal uses that. Keys are ordered by their
 * bytes, checksums are always checked, and a write returns no snapshot. A failure comes as a {@link DBException} whose cause
 * is an {@link IOException}, and the database stays usable after it.
 */
public final class JavaLevelDb implements DB {

    private final Closeable lock;
    private final Contents contents;
    private final Maintenance maintenance;
    private final LogWriter writer;

    private JavaLevelDb(Closeable lock, Directory directory, Options options, Executor background) throws IOException {
        this.lock = lock;
        this.contents = Recovery.read(directory, options);
        this.maintenance = new Maintenance(directory, contents, options.writeBufferSize() / 2);
        this.writer = new LogWriter(directory, contents, maintenance, background, options.writeBufferSize());
    }

    /** Of the options, {@code createIfMissing}, {@code errorIfExists}, {@code paranoidChecks} and the write buffer count. */
    public static DB open(Path directory, Options options) throws IOException {
        return open(directory, options, new LocalDisk(), DaemonThreads.executor("akkord-journal-compaction"));
    }

    static DB open(Path directory, Options options, Disk disk, Executor background) throws IOException {
        if (options.createIfMissing() && !Files.isDirectory(directory)) {
            Files.createDirectories(directory);
        }
        Closeable opened = DirectoryLock.take(directory);
        try {
            JavaLevelDb db = new JavaLevelDb(opened, new Directory(directory, disk), options, background);
            opened = db;
            db.writer.makeRoom();
            return db;
        } catch (IOException | RuntimeException | Error e) {
            try (Closeable failed = opened) {
                throw e;
            }
        }
    }

    static DBException failure(IOException cause) {
        return new DBException(String.valueOf(cause.getMessage()), cause);
    }

    private View view() {
        try {
            return contents.view(maintenance.reader());
        } catch (IOException e) {
            throw failure(e);
        }
    }

    @Override
    public Snapshot getSnapshot() {
        return view();
    }

    @Override
    public byte @Nullable [] get(byte[] key) {
        return get(key, new ReadOptions());
    }

    @Override
    public byte @Nullable [] get(byte[] key, ReadOptions options) {
        try (View present = view()) {
            return (options.snapshot() instanceof View earlier ? earlier : present).get(key, options.fillCache());
        } catch (IOException e) {
            throw failure(e);
        }
    }

    @Override
    public DBIterator iterator() {
        return iterator(new ReadOptions());
    }

    /** A snapshot in the options must stay open as long as the iterator is used. */
    @Override
    public DBIterator iterator(ReadOptions options) {
        return options.snapshot() instanceof View earlier
                ? new ForwardIterator(earlier, false, options.fillCache())
                : new ForwardIterator(view(), true, options.fillCache());
    }

    @Override
    public WriteBatch createWriteBatch() {
        return new Batch();
    }

    @Override
    public @Nullable Snapshot write(WriteBatch batch, WriteOptions options) {
        try {
            writer.write((Batch) batch, options.sync());
            return null;
        } catch (IOException e) {
            throw failure(e);
        }
    }

    @Override
    public void write(WriteBatch batch) {
        write(batch, new WriteOptions());
    }

    @Override
    public @Nullable Snapshot put(byte[] key, byte[] value, WriteOptions options) {
        return write(new Batch().put(key, value), options);
    }

    @Override
    public void put(byte[] key, byte[] value) {
        put(key, value, new WriteOptions());
    }

    @Override
    public @Nullable Snapshot delete(byte[] key, WriteOptions options) {
        return write(new Batch().delete(key), options);
    }

    @Override
    public void delete(byte[] key) {
        delete(key, new WriteOptions());
    }

    /** Does nothing, because a level is compacted when it is full. */
    @Override
    public void compactRange(byte[] first, byte[] last) {}

    @Override
    public @Nullable String getProperty(String name) {
        return null;
    }

    @Override
    public long[] getApproximateSizes(Range... ranges) {
        throw new UnsupportedOperationException("the Java engine of the journal does not estimate sizes");
    }

    @Override
    public void suspendCompactions() {
        throw new UnsupportedOperationException("the Java engine of the journal does not suspend compactions");
    }

    @Override
    public void resumeCompactions() {}

    /** Syncs the log, and leaves no file open. */
    @Override
    public void close() throws IOException {
        contents.close();
        try (lock;
                maintenance) {
            writer.close();
        }
    }
}

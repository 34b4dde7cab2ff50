package io.akkord.stream.internal.store;

import io.akkord.api.internal.WorkerEnvironment;
import io.akkord.api.internal.bytes.PackedReader;
import io.akkord.api.internal.memory.DiskReserve;
import io.akkord.api.internal.memory.MemoryBudget;
import io.akkord.api.internal.scratch.LibraryFolder;
import io.akkord.storage.Storage;
import io.akkord.stream.internal.StreamLog;
import io.akkord.stream.value.StreamException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.Checkpoint;
import org.rocksdb.CompactionOptionsUniversal;
import org.rocksdb.CompactionStyle;
import org.rocksdb.CompressionType;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;
import org.rocksdb.NativeLibraryLoader;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteBufferManager;
import org.rocksdb.WriteOptions;

/** Holds a partition in RocksDB, in the worker's scratch folder. It is a cache, so it has no write-ahead log. */
final class RocksStore implements SortedStore {
    private static final long MIN_CACHE_BYTES = 32L << 20;
    private static final long MAX_CACHE_BYTES = 2L << 30;

    /** All databases of the process share one cache in native memory through these. They are never closed. */
    private static @Nullable Options options;

    private static @Nullable LRUCache cache;

    private final MemoryBudget budget = MemoryBudget.of(WorkerEnvironment.current());
    private final Path folder;
    private final RocksDB database;
    private final DiskReserve reserve = DiskReserve.current();
    private long bytesApplied;

    /** Takes over a folder that is empty or holds the files of a snapshot. */
    RocksStore(Path folder) throws IOException {
        this.folder = folder;
        try {
            this.database = RocksDB.open(options(), folder.toString());
        } catch (RocksDBException e) {
            throw failure(e);
        }
    }

    static Path newFolder() throws IOException {
        return Files.createTempDirectory(WorkerEnvironment.current().scratch(), "rocksdb-");
    }

    private static synchronized Options options() throws IOException {
        if (options == null) {
            loadLibrary();
            long bytes = Math.max(
                    MIN_CACHE_BYTES,
                    Math.min(MAX_CACHE_BYTES, WorkerEnvironment.current().workingMemory() / 2));
            cache = new LRUCache(bytes);
            // Universal compaction merges small files with each other, so that snapshots seldom upload old data again.
            options = new Options()
                    .setCreateIfMissing(true)
                    .setCompactionStyle(CompactionStyle.UNIVERSAL)
                    .setCompactionOptionsUniversal(new CompactionOptionsUniversal().setMaxSizeAmplificationPercent(100))
                    .setLevel0FileNumCompactionTrigger(6)
                    .setCompressionType(CompressionType.LZ4_COMPRESSION)
                    .setWriteBufferManager(new WriteBufferManager(bytes / 2, cache))
                    .setTableFormatConfig(
                            new BlockBasedTableConfig().setBlockCache(cache).setFilterPolicy(new BloomFilter(10)))
                    .setMaxManifestFileSize(256 << 10)
                    .setAvoidFlushDuringShutdown(true)
                    .setAllowFAllocate(false)
                    .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
                    .setStatsDumpPeriodSec(0);
        }
        return options;
    }

    /** The write buffers are charged to the cache too. */
    private static synchronized void reportUse(MemoryBudget budget) {
        budget.report(RocksStore.class, cache == null ? 0 : cache.getUsage());
    }

    private static void loadLibrary() throws IOException {
        Path libraries = LibraryFolder.get(WorkerEnvironment.current().scratch());
        try {
            NativeLibraryLoader.getInstance().loadLibrary(libraries.toString());
            RocksDB.loadLibrary();
        } catch (UnsatisfiedLinkError e) {
            throw new StreamException("RocksDB cannot be loaded from " + libraries + ": " + e.getMessage(), e);
        }
    }

    private UncheckedIOException failure(RocksDBException cause) {
        return new StateAccessException("the cached state in " + folder + " has failed: " + cause.getMessage(), cause);
    }

    @Override
    public byte @Nullable [] get(byte[] key) {
        try {
            return database.get(key);
        } catch (RocksDBException e) {
            throw failure(e);
        }
    }

    @Override
    public Cursor scan(byte[] from, byte[] to) {
        Slice bound = new Slice(to);
        ReadOptions bounded = new ReadOptions().setIterateUpperBound(bound);
        RocksIterator iterator = database.newIterator(bounded);
        iterator.seek(from);
        return new Cursor() {
            @Override
            public Map.@Nullable Entry<byte[], byte[]> next() {
                return take(iterator);
            }

            @Override
            public void close() {
                iterator.close();
                bounded.close();
                bound.close();
            }
        };
    }

    private Map.@Nullable Entry<byte[], byte[]> take(RocksIterator iterator) {
        if (iterator.isValid()) {
            Map.Entry<byte[], byte[]> entry = Map.entry(iterator.key(), iterator.value());
            iterator.next();
            return entry;
        }
        try {
            iterator.status();
            return null;
        } catch (RocksDBException e) {
            throw failure(e);
        }
    }

    @Override
    public void apply(PackedReader changes) {
        if (reserve.room(bytesApplied) < 0) {
            throw new UncheckedIOException(reserve.refusal());
        }
        try (WriteBatch batch = new WriteBatch();
                WriteOptions unlogged = new WriteOptions().setDisableWAL(true)) {
            while (!changes.atEnd()) {
                byte[] key = changes.sized();
                byte[] value = changes.sized();
                bytesApplied += key.length + value.length;
                if (value.length == 0) {
                    batch.delete(key);
                } else {
                    batch.put(key, value);
                }
            }
            database.write(unlogged, batch);
            reportUse(budget);
        } catch (RocksDBException e) {
            throw failure(e);
        }
    }

    Path file(String name) {
        return folder.resolve(name);
    }

    /** Returns a new folder with links to files that hold all entries. The caller deletes it. */
    Path linkFiles() {
        Path links = folder.resolve("snapshot");
        try (Checkpoint checkpoint = Checkpoint.create(database)) {
            checkpoint.createCheckpoint(links.toString());
            return links;
        } catch (RocksDBException e) {
            throw failure(e);
        }
    }

    @Override
    public void close() {
        database.close();
        reportUse(budget);
        delete(folder);
    }

    static void delete(Path folder) {
        try {
            Storage.unguarded().delete(folder.toString());
        } catch (IOException e) {
            StreamLog.warn("The folder " + folder + " stays until the worker ends: " + e);
        }
    }
}

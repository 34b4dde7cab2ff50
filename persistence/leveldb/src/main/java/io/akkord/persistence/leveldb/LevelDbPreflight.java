package io.akkord.persistence.leveldb;

import io.akkord.persistence.chain.HighWaterMark;
import io.akkord.persistence.store.JournalUnavailableException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.Options;

/**
 * Finds out before an actor system starts whether its journal can be opened and written. Akka itself would answer most of
 * these with a recovery that times out after half a minute.
 *
 * <p>Checks in this order: the directory and the one of its marks can be made; enough space is free; files can
 * be written and synced; no process
 * has it open; its version is supported; its files belong together; LevelDB opens it. It then restores the
 * marks that a crash has left unsynced. That takes a fraction of a second, unless the journal has to be {@linkplain LevelDbMigration migrated}.
 */
public final class LevelDbPreflight {

    /** Below this LevelDB risks to hit the end of the disk, which kills the JVM: it writes through mapped memory. */
    public static final long MIN_FREE_BYTES = 256L << 20;

    private LevelDbPreflight() {}

    /** As {@link #check(Path, long)}, with {@link #MIN_FREE_BYTES}. */
    public static void check(Path directory) {
        check(directory, MIN_FREE_BYTES);
    }

    /** As {@link #check(Path, long, boolean)}, with the native library where it loads. */
    public static void check(Path directory, long minFreeBytes) {
        check(directory, minFreeBytes, true);
    }

    /**
     * @param minFreeBytes bytes that must be free on the directory's file system
     * @param nativeLibrary whether the journal may use the native LevelDB, as {@code native} in Akka's settings says
     * @throws JournalUnavailableException with the first finding
     */
    public static void check(Path directory, long minFreeBytes, boolean nativeLibrary) {
        reserve(directory, minFreeBytes, nativeLibrary).close();
    }

    /**
     * Runs the {@linkplain #check(Path, long, boolean) checks} for a node that will open the journal. Other nodes and tools
     * in this process are refused until the result is closed, which must happen after the journal is closed.
     */
    public static LevelDbLock reserve(Path directory, long minFreeBytes, boolean nativeLibrary) {
        Path marks = HighWaterMark.directoryBeside(directory);
        make(directory);
        make(marks);
        requireSpace(directory, minFreeBytes);
        probe(directory);
        probe(marks);
        LevelDbLock lock = LevelDbLock.hold(directory);
        try {
            lock.handOver();
            lock.preloadMarks();
            requireOpenable(directory, LevelDbEngine.choose(nativeLibrary));
            return lock;
        } catch (RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    private static void requireOpenable(Path directory, LevelDbEngine engine) {
        LevelDbVersion version = new LevelDbVersion(directory);
        boolean isCurrent = version.isCurrent();
        if (LevelDbFiles.requireSane(directory)) {
            open(directory, engine);
            if (!isCurrent) {
                LevelDbMigration.run(directory);
            }
        }
        if (!isCurrent) {
            version.makeCurrent();
        }
    }

    /**
     * Those of the checks that change nothing, for who will not open the journal.
     *
     * @throws JournalUnavailableException with the first finding
     */
    public static void inspect(Path directory) {
        if (Files.isDirectory(directory)) {
            LevelDbFiles.requireClosed(directory);
            LevelDbFiles.requireSane(directory);
        }
    }

    private static void make(Path directory) {
        try {
            Files.createDirectories(directory);
        } catch (IOException e) {
            throw new JournalUnavailableException(
                    "the journal's directory " + directory + " cannot be created: " + obstacle(directory, e), e);
        }
    }

    private static String obstacle(Path directory, IOException cause) {
        for (Path path = directory.toAbsolutePath(); path != null; path = path.getParent()) {
            if (Files.isRegularFile(path)) {
                return path + " is a file; move it away or specify another directory";
            }
        }
        return cause + "; create it for this user or specify another directory";
    }

    private static void requireSpace(Path directory, long minFreeBytes) {
        // A FileStore would look for the mount point, and finds none in a chroot.
        long free = directory.toFile().getUsableSpace();
        if (free < minFreeBytes) {
            throw new JournalUnavailableException(
                    "the journal " + directory + " has " + (free >> 20) + " MiB free, and needs " + (minFreeBytes >> 20)
                            + " MiB; free up disk space or specify another directory");
        }
    }

    private static void probe(Path directory) {
        Path probe = directory.resolve("akkord-probe-" + ProcessHandle.current().pid());
        try {
            try (FileChannel channel = FileChannel.open(probe, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                channel.write(ByteBuffer.allocate(4096));
                channel.force(true);
            } finally {
                Files.deleteIfExists(probe);
            }
        } catch (IOException e) {
            throw new JournalUnavailableException(
                    "the journal " + directory + " cannot be written: " + e
                            + "; make it writable for this user, or mount it for writing",
                    e);
        }
    }

    /** Opens it as Akka does, and reads what Akka reads at once: the ids. Damage among the events is found per id. */
    private static void open(Path directory, LevelDbEngine engine) {
        try (DB db = engine.open(directory, new Options().createIfMissing(false))) {
            Set<String> unsynced = Set.copyOf(UnsyncedMarks.read(db).values());
            recoverMarks(
                    db, directory, LevelDbScan.names(db, unsynced::contains).keySet());

        } catch (JournalUnavailableException e) {
            throw e;
        } catch (IOException | RuntimeException e) {
            throw LevelDbFiles.unopenable(directory, e);
        }
    }

    private static void recoverMarks(DB db, Path directory, Set<String> histories) {
        try {
            UnsyncedMarks.recover(db, directory, histories);
        } catch (IOException | UncheckedIOException e) {
            throw new JournalUnavailableException(
                    "the high-water marks in " + HighWaterMark.directoryBeside(directory) + " cannot be written: " + e
                            + "; check the free disk space and the permissions",
                    e);
        }
    }
}

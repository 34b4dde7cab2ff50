package io.akkord.persistence.leveldb;

import io.akkord.api.internal.DaemonThreads;
import io.akkord.api.internal.os.OpenFiles;
import io.akkord.api.internal.os.OperatingSystem;
import io.akkord.api.internal.os.Procfs;
import io.akkord.api.internal.scratch.FileClaim;
import io.akkord.persistence.chain.HighWaterMark;
import io.akkord.persistence.chain.HighWaterMarkFiles;
import io.akkord.persistence.store.JournalOpenElsewhereException;
import io.akkord.persistence.store.JournalUnavailableException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/**
 * The lock of a LevelDB directory: who holds it, and held by a tool that changes what lies there, so that nobody opens it
 * meanwhile.
 *
 * <p>LevelDB locks the file {@code LOCK} with {@code fcntl}, and {@link FileChannel#tryLock} uses the same, so each sees
 * the other's. Such locks belong to a process, and a process that closes <i>any</i> descriptor of the file loses them: so
 * only the owner of its {@link FileClaim} opens the file, and tools that only read never open it at all.
 */
public final class LevelDbLock implements AutoCloseable {

    private final Path directory;
    private FileClaim claim;
    private CompletableFuture<Optional<HighWaterMarkFiles>> marks = CompletableFuture.completedFuture(Optional.empty());

    private LevelDbLock(Path directory, FileClaim claim) {
        this.directory = directory;
        this.claim = claim;
    }

    /**
     * Takes the lock. To be given back by {@link #close}; nothing in this
     * process may open the directory before.
     *
     * @throws JournalUnavailableException if the directory is open, here or in another process, or is not there
     */
    public static LevelDbLock hold(Path directory) {
        Path file = fileOf(directory);
        OptionalLong holder = holder(directory);
        if (holder.isPresent()) {
            throw locked(directory, holder);
        }
        try {
            FileClaim claim = FileClaim.tryLock(file);
            if (claim == null) {
                throw locked(
                        directory,
                        isClaimed(file)
                                ? OptionalLong.of(ProcessHandle.current().pid())
                                : holder(directory));
            }
            return new LevelDbLock(directory, claim);
        } catch (IOException e) {
            throw new JournalUnavailableException(
                    "the journal's lock " + file + " cannot be taken: " + e
                            + "; check that the directory exists and that this user may write there",
                    e);
        }
    }

    private static boolean isClaimed(Path file) throws IOException {
        try (FileClaim free = FileClaim.tryClaim(file)) {
            return free == null;
        }
    }

    /**
     * Renames the directory, which stays locked. Windows renames no directory with an open file, so there the lock is released for
     * a moment. If somebody else takes it before the rename, that fails.
     */
    public synchronized void moveDirectory(Path target) throws IOException {
        if (OperatingSystem.IS_WINDOWS) {
            claim.close();
        }
        OpenFiles.move(directory, target);
        if (OperatingSystem.IS_WINDOWS) {
            claim = hold(target).claim;
        }
    }

    /** Lets LevelDB take the lock. Everybody else in this process is still refused until {@link #close}. */
    void handOver() {
        try {
            claim.unlock();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Reads the journal's marks in the background and keeps them until {@link #close}, so that a starting node reads them only once. If that
     * fails, whoever needs them tries again and reports the error.
     */
    synchronized void preloadMarks() {
        marks = CompletableFuture.supplyAsync(
                        () -> Optional.of(HighWaterMarkFiles.use(HighWaterMark.directoryBeside(directory))),
                        DaemonThreads.executor("akkord-start"))
                .exceptionally(unreadable -> Optional.empty());
    }

    /** The directory, where it was when the lock was taken. */
    Path directory() {
        return directory;
    }

    @Override
    public synchronized void close() {
        try (FileClaim held = claim) {
            marks.join().ifPresent(HighWaterMarkFiles::close);
            marks = CompletableFuture.completedFuture(Optional.empty());

        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Path fileOf(Path directory) {
        return directory.resolve("LOCK");
    }

    /** The process that has the directory open, as far as the kernel tells; opens nothing in the directory. */
    static OptionalLong holder(Path directory) {
        return Procfs.lockHolder(fileOf(directory));
    }

    static JournalUnavailableException locked(Path directory, OptionalLong holder) {
        String who = holder.isEmpty()
                ? "another process"
                : holder.getAsLong() == ProcessHandle.current().pid()
                        ? "this process"
                        : "process " + holder.getAsLong();
        return new JournalOpenElsewhereException(
                "the journal " + directory + " is open in " + who
                        + "; stop that process first, or give this node a directory of its own",
                who);
    }
}

package io.akkord.api.internal.scratch;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A folder for temporary files that only its owner can enter. It is made when it is first asked for. */
public final class ScratchFolder implements AutoCloseable {
    private static final String PREFIX = "akkord-scratch-";
    private static final String LOCK = "lock";

    /** With the time of its start, as in a container each process may have the same id. */
    private static final String OF_THIS_PROCESS =
            PREFIX + ProcessHandle.current().pid() + "-"
                    + ProcessHandle.current()
                            .info()
                            .startInstant()
                            .map(Instant::toEpochMilli)
                            .orElse(0L) + "-";

    private final Path parent;
    private @Nullable Path path;
    private @Nullable FileChannel lock;
    private boolean closed;

    /** @param parent may be shared; the folders that dead processes have left in it are deleted when this one is made */
    public ScratchFolder(Path parent) {
        this.parent = parent;
    }

    /** Absolute, and without symbolic links. */
    public synchronized Path path() {
        if (closed) {
            throw new IllegalStateException("the worker has stopped, and its scratch directory was deleted");
        }
        try {
            if (path == null) {
                path = make();
            }
            return path;
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "cannot create a scratch directory in " + parent
                            + "; set akkord.storage.spill, or java.io.tmpdir outside of workers, to a writable directory",
                    e);
        }
    }

    private Path make() throws IOException {
        sweep(parent);
        Path made = Files.createTempDirectory(parent.toRealPath(), OF_THIS_PROCESS);
        // Locked before it has its name, so that nobody finds it free.
        Path unnamed = made.resolve(LOCK + ".new");
        try {
            lock = FileChannel.open(unnamed, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
            lock.tryLock();
            Files.move(unnamed, made.resolve(LOCK));
        } catch (IOException noLocks) {
            // The folder can be used all the same.
        }
        return made;
    }

    /** Deletes the folders that dead processes of this user have left. */
    public static void sweep(Path parent) {
        try (DirectoryStream<Path> folders = Files.newDirectoryStream(parent, PREFIX + "*")) {
            for (Path folder : folders) {
                // Closing any channel of a file ends all locks that this process has on it.
                if (!folder.getFileName().toString().startsWith(OF_THIS_PROCESS) && isAbandoned(folder)) {
                    delete(folder);
                }
            }
        } catch (IOException noListing) {
            // They only take room.
        }
    }

    /** Synchronized, because the JDK refuses two attempts of one process to lock the same file. */
    private static synchronized boolean isAbandoned(Path folder) {
        try {
            if (!isOurs(folder)) {
                return false;
            }
            try (FileChannel other = FileChannel.open(folder.resolve(LOCK), StandardOpenOption.WRITE)) {
                return other.tryLock() != null;
            }
        } catch (IOException | OverlappingFileLockException unknown) {
            return false;
        }
    }

    /** Asks a new file who we are: a user in a container may have no name. */
    private static boolean isOurs(Path folder) throws IOException {
        Path probe = Files.createTempFile(folder.resolveSibling(""), "owner", null);
        try {
            return Files.getOwner(folder, LinkOption.NOFOLLOW_LINKS).equals(Files.getOwner(probe));
        } finally {
            Files.delete(probe);
        }
    }

    /** Deletes a file or a folder as far as that is possible. Links are not followed. */
    public static void delete(Path tree) {
        File file = tree.toFile();
        if (!file.delete() && Files.isDirectory(tree, LinkOption.NOFOLLOW_LINKS)) {
            Stream.ofNullable(file.list())
                    .flatMap(Stream::of)
                    .map(tree::resolve)
                    .forEach(ScratchFolder::delete);
            file.delete();
        }
    }

    @Override
    public synchronized void close() throws IOException {
        closed = true;
        if (lock != null) {
            lock.close();
        }
        if (path != null) {
            delete(path);
        }
    }
}

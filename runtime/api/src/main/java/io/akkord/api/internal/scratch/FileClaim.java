package io.akkord.api.internal.scratch;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The exclusive right within this JVM to open a lock file.
 *
 * <p>A process loses its POSIX lock on a file when it closes any descriptor of that file, so even a refused attempt to
 * take the lock releases it. Whoever opens a lock file therefore claims it first. A claim is a shared lock on one byte of
 * the file {@value #FILE} in the same directory. It means nothing to other processes, but the JDK refuses a second one
 * in this JVM, whichever class loader asks and whichever path leads to the directory.
 *
 * <p>This class is thread-safe.
 */
public final class FileClaim implements Closeable {

    /** The name of the empty file that claims leave in a directory. */
    public static final String FILE = "claims.lock";

    /** Keeps the garbage collector from closing the channels. */
    private static final Set<FileClaim> HELD = ConcurrentHashMap.newKeySet();

    private final Path file;
    private final FileChannel claims;
    private @Nullable FileChannel locked;

    private FileClaim(Path file, FileChannel claims) {
        this.file = file;
        this.claims = claims;
    }

    /** Claims a file without opening it, or returns null if it is already claimed. Its directory must exist. */
    public static @Nullable FileClaim tryClaim(Path file) throws IOException {
        Path claims = file.resolveSibling(FILE);
        claims.toFile().createNewFile();
        FileClaim claim = new FileClaim(file, FileChannel.open(claims, StandardOpenOption.READ));
        CRC32C position = new CRC32C();
        position.update(file.getFileName().toString().getBytes(StandardCharsets.UTF_8));
        return claim.keepIf(() -> claim.claims.tryLock(position.getValue(), 1, true));
    }

    /** Claims, creates and locks a file, or returns null if this or another process holds it. */
    public static @Nullable FileClaim tryLock(Path file) throws IOException {
        FileClaim claim = tryClaim(file);
        return claim == null ? null : claim.keepIf(claim::lock);
    }

    private interface Attempt {
        @Nullable
        FileLock run() throws IOException;
    }

    private @Nullable FileClaim keepIf(Attempt attempt) throws IOException {
        boolean succeeded = false;
        HELD.add(this);
        try {
            succeeded = attempt.run() != null;
            return succeeded ? this : null;
        } catch (OverlappingFileLockException heldInThisJvm) {
            return null;
        } finally {
            if (!succeeded) {
                close();
            }
        }
    }

    private synchronized @Nullable FileLock lock() throws IOException {
        locked = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        return locked.tryLock();
    }

    /** Releases the lock but keeps the claim, so that a library can lock the file itself. */
    public synchronized void unlock() throws IOException {
        if (locked != null) {
            locked.close();
        }
    }

    /** Releases the lock and then the claim. */
    @Override
    public void close() throws IOException {
        HELD.remove(this);
        try (claims) {
            unlock();
        }
    }
}

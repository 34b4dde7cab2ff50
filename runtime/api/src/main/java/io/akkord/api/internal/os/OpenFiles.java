package io.akkord.api.internal.os;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * Renames and deletes files that somebody may have open. Windows refuses that, also for a directory with an open file in it.
 * Readers, virus scanners and indexers usually hold a file only briefly, so these methods wait for them.
 */
public final class OpenFiles {

    private static final long PATIENCE_MILLIS = OperatingSystem.IS_WINDOWS ? 10_000 : 0;

    interface Change<T> {
        T run() throws IOException;
    }

    private OpenFiles() {}

    /** Renames a file or directory in one step, and replaces a file that has the new name. */
    public static Path move(Path from, Path to) throws IOException {
        return patiently(PATIENCE_MILLIS, () -> Files.move(from, to, StandardCopyOption.ATOMIC_MOVE));
    }

    /** Deletes a file or an empty directory, and returns whether it existed. */
    public static boolean delete(Path file) throws IOException {
        return patiently(PATIENCE_MILLIS, () -> Files.deleteIfExists(file));
    }

    static <T> T patiently(long millis, Change<T> change) throws IOException {
        for (long pause = 1, waited = 0; ; waited += pause, pause = Math.min(2 * pause, 500)) {
            try {
                return change.run();
            } catch (FileSystemException e) {
                // A sharing violation has no class of its own. The other subclasses are definite answers.
                boolean mayBeOpen = e.getClass() == FileSystemException.class || e instanceof AccessDeniedException;
                if (!mayBeOpen || millis == 0) {
                    throw e;
                }
                if (waited >= millis) {
                    FileSystemException held = new FileSystemException(
                            e.getFile(),
                            e.getOtherFile(),
                            "Windows refuses the change; close the programs that have the file or folder open, and"
                                    + " check its permissions");
                    held.initCause(e);
                    throw held;
                }
            }
            try {
                Thread.sleep(pause);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted while waiting for a file that is open elsewhere");
            }
        }
    }
}

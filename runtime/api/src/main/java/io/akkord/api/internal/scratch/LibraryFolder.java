package io.akkord.api.internal.scratch;

import io.akkord.api.internal.os.NativeCode;
import io.akkord.api.internal.os.OperatingSystem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The folder into which this process unpacks native libraries. It outlives every worker, because Windows cannot delete a library
 * that is loaded. A later process deletes it.
 */
public final class LibraryFolder {

    private static @Nullable ScratchFolder folder;

    private LibraryFolder() {}

    /** @param scratch is tried if the temporary directory is read-only or forbids programs */
    public static synchronized Path get(Path scratch) throws IOException {
        if (folder == null || !folder.path().toFile().isDirectory()) {
            List<Path> places = List.of(Path.of(System.getProperty("java.io.tmpdir", "")), scratch, Path.of(".akkord"));
            ScratchFolder own = new ScratchFolder(places.stream()
                    .filter(NativeCode::canLoadFrom)
                    .findFirst()
                    .orElseThrow(() -> new IOException("no native library can be unpacked, because none of " + places
                            + " is writable and allows programs; set java.io.tmpdir to a directory that is")));
            Runtime.getRuntime().addShutdownHook(new Thread(() -> deleteAtExit(own), "akkord-libraries"));
            folder = own;
        }
        return folder.path();
    }

    /** What Windows refuses to delete keeps its lock file, by which the next process finds it. */
    private static void deleteAtExit(ScratchFolder own) {
        if (!OperatingSystem.IS_WINDOWS) {
            ScratchFolder.delete(own.path());
        }
    }
}

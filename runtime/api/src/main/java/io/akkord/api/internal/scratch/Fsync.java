package io.akkord.api.internal.scratch;

import io.akkord.api.internal.os.OperatingSystem;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Makes what is written stay when the power fails. */
public final class Fsync {

    private Fsync() {}

    /** The bytes of a file. */
    public static void file(Path file) throws IOException {
        // Windows flushes only what is open for writing.
        force(file, OperatingSystem.IS_WINDOWS ? StandardOpenOption.WRITE : StandardOpenOption.READ);
    }

    /** The entries of a folder. On Windows Java cannot open one, and they are left to the file system. */
    public static void folder(Path folder) throws IOException {
        if (!OperatingSystem.IS_WINDOWS) {
            force(folder, StandardOpenOption.READ);
        }
    }

    /** The name that a file has just got. Windows logs it when the file is flushed. */
    public static void name(Path file) throws IOException {
        if (OperatingSystem.IS_WINDOWS) {
            file(file);
        } else {
            folder(file.toAbsolutePath().resolveSibling(""));
        }
    }

    private static void force(Path path, StandardOpenOption mode) throws IOException {
        try (FileChannel channel = FileChannel.open(path, mode)) {
            channel.force(true);
        }
    }
}

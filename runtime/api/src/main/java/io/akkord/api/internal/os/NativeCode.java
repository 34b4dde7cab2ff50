package io.akkord.api.internal.os;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds out where a native library can be unpacked, and deletes it afterward. */
public final class NativeCode {

    private NativeCode() {}

    /** Returns false for a directory that is missing, read-only, or mounted with {@code noexec}. */
    public static boolean canLoadFrom(Path directory) {
        try {
            Path probe = Files.createTempFile(directory, "akkord-", ".probe");
            try {
                return OperatingSystem.IS_WINDOWS || (probe.toFile().setExecutable(true) && Files.isExecutable(probe));
            } finally {
                Files.deleteIfExists(probe);
            }
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * Deletes the temporary files from which this process has loaded a library. Their loaders do that only at an orderly exit, so each
     * crash would leave a copy. This works only on Linux.
     *
     * @param names a regular expression for the end of their paths
     */
    public static void deleteUnpacked(String names) {
        try {
            Matcher mapped = Pattern.compile("(?m)/(.*/)?" + names + "$").matcher(Procfs.mappings());
            while (mapped.find()) {
                Files.deleteIfExists(Path.of(mapped.group()));
            }
        } catch (IOException | InvalidPathException notHere) {
            // The files are left to their loader.
        }
    }
}

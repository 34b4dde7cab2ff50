package io.akkord.api.internal.os;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Finds out where a native library can be unpacked. */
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
}

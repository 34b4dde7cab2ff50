package io.akkord.api.internal.os;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds out where a native library can be unpacked, sets the variables that it reads, and deletes it afterward. */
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
     * Sets an environment variable for the native code of this process, which {@link System} has no method for. Not for Windows.
     *
     * @return false if there is no memory for it
     */
    @SuppressWarnings("restricted")
    public static boolean setVariable(String name, String value) {
        Linker linker = Linker.nativeLinker();
        MethodHandle setenv = linker.downcallHandle(
                linker.defaultLookup().findOrThrow("setenv"),
                FunctionDescriptor.of(JAVA_INT, ADDRESS, ADDRESS, JAVA_INT));
        try (Arena arena = Arena.ofConfined()) {
            return (int) invoke(setenv, arena.allocateFrom(name), arena.allocateFrom(value), 1) == 0;
        }
    }

    /** Calls a native function, which cannot throw a checked exception. Returns 0 if it has no result. */
    public static Object invoke(MethodHandle function, Object... arguments) {
        try {
            return Objects.requireNonNullElse(function.invokeWithArguments(arguments), 0);
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new AssertionError(e);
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

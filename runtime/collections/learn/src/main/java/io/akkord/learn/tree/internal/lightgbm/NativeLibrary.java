package io.akkord.learn.tree.internal.lightgbm;

import com.microsoft.ml.lightgbm.lightgbmlib;
import com.sun.jna.Library;
import com.sun.jna.Platform;
import io.akkord.api.TaskEnvironment;
import io.akkord.api.internal.os.OperatingSystem;
import io.akkord.api.internal.scratch.LibraryFolder;
import io.akkord.learn.data.LearnException;
import io.akkord.storage.internal.natives.NativeArtifact;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Loads LightGBM from the jar of lightgbm4j. That one's own loader is left alone: it unpacks to one name that all processes and users of
 * a machine share, and loads whatever lies there.
 */
public final class NativeLibrary {

    /** Of dlopen: it does not offer the symbols to other libraries. */
    private static final int RTLD_LAZY = 1;

    private static com.sun.jna.@Nullable NativeLibrary loaded;
    private static boolean hasThreads;

    private NativeLibrary() {}

    /** Whether trees can be grown in this process. */
    public static boolean loads() {
        try {
            load();
            return true;
        } catch (LearnException missing) {
            return false;
        }
    }

    private static synchronized com.sun.jna.NativeLibrary load() {
        if (loaded != null) {
            return loaded;
        }
        com.sun.jna.NativeLibrary library;
        try {
            limitSpinning();
            library = unpackAndLoad();
        } catch (IOException | LinkageError e) {
            throw new LearnException(explain(e), e);
        }
        try {
            library.getFunction("omp_set_num_threads");
            hasThreads = true;
        } catch (UnsatisfiedLinkError unreachable) {
            library.getFunction("LGBM_SetMaxThreads").invokeInt(new Object[] {1});
        }
        loaded = library;
        return library;
    }

    /** By default a waiting thread of OpenMP spins for milliseconds, which makes a training crawl on a busy machine. */
    private static void limitSpinning() {
        if (Platform.isLinux() && System.getenv("OMP_WAIT_POLICY") == null) {
            com.sun.jna.NativeLibrary.getProcess()
                    .getFunction("setenv")
                    .invokeInt(new Object[] {"GOMP_SPINCOUNT", "5000", 0});
        }
    }

    /**
     * Calls a function of LightGBM's C API with so many threads. They are set in OpenMP for the calling thread alone. LightGBM's own
     * parameter {@code num_threads} must never be given, because it is one variable for all trainings of the process.
     */
    static void call(int threads, String function, @Nullable Object... arguments) {
        com.sun.jna.NativeLibrary library = load();
        int before = swapThreads(library, threads);
        try {
            if (library.getFunction("LGBM_" + function).invokeInt(arguments) != 0) {
                throw new LearnException("LightGBM failed: "
                        + library.getFunction("LGBM_GetLastError")
                                .invokeString(new Object[0], false)
                                .strip());
            }
        } finally {
            swapThreads(library, before);
        }
    }

    private static int swapThreads(com.sun.jna.NativeLibrary library, int threads) {
        if (!hasThreads) {
            return 1;
        }
        int before = library.getFunction("omp_get_max_threads").invokeInt(new Object[0]);
        library.getFunction("omp_set_num_threads").invokeVoid(new Object[] {threads});
        return before;
    }

    static String explain(Throwable failure) {
        String message = String.valueOf(failure.getMessage());
        if (message.contains("libgomp") || message.contains("libomp")) {
            return "cannot load LightGBM: " + message
                    + "; install OpenMP where tasks run: libgomp1 by apt, libgomp by dnf, or libomp by Homebrew";
        }
        return NativeArtifact.LIGHTGBM.explain(failure);
    }

    private static com.sun.jna.NativeLibrary unpackAndLoad() throws IOException {
        String system = OperatingSystem.IS_MAC ? "osx" : OperatingSystem.IS_WINDOWS ? "windows" : "linux";
        String ending = Map.of("osx", ".dylib", "windows", ".dll").getOrDefault(system, ".so");
        String platform = system + "/" + System.getProperty("os.arch").replace("amd64", "x86_64");
        Path folder = Files.createTempDirectory(
                LibraryFolder.get(TaskEnvironment.current().scratch()), "lightgbm-");
        Path file = folder.resolve("lib_lightgbm" + ending);
        try (InputStream packed =
                lightgbmlib.class.getResourceAsStream("/lightgbm4j/" + platform + "/" + file.getFileName())) {
            if (packed == null) {
                throw new IOException("there is no build for " + platform);
            }
            Files.copy(packed, file);
            return com.sun.jna.NativeLibrary.getInstance(
                    file.toAbsolutePath().toString(),
                    Platform.isLinux() ? Map.of(Library.OPTION_OPEN_FLAGS, RTLD_LAZY) : Map.of());
        } finally {
            // What is loaded stays so without its file. Windows refuses, and leaves it to a later process.
            Stream.of(file, folder).forEach(each -> each.toFile().delete());
        }
    }
}

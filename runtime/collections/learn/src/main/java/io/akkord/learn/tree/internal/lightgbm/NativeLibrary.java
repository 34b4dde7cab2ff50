package io.akkord.learn.tree.internal.lightgbm;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_DOUBLE;
import static java.lang.foreign.ValueLayout.JAVA_FLOAT;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import com.microsoft.ml.lightgbm.lightgbmlib;
import io.akkord.api.internal.WorkerEnvironment;
import io.akkord.api.internal.os.NativeCode;
import io.akkord.api.internal.os.OperatingSystem;
import io.akkord.api.internal.scratch.LibraryFolder;
import io.akkord.learn.data.LearnException;
import io.akkord.storage.internal.natives.NativeArtifact;
import java.io.IOException;
import java.io.InputStream;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Loads LightGBM from the jar of lightgbm4j. That one's own loader is left alone: it unpacks to one name that all processes and users of
 * a machine share, and loads whatever lies there.
 */
public final class NativeLibrary {

    private static final Map<String, MethodHandle> FUNCTIONS = new ConcurrentHashMap<>();

    private static @Nullable SymbolLookup loaded;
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

    private static synchronized SymbolLookup load() {
        if (loaded != null) {
            return loaded;
        }
        SymbolLookup library;
        try {
            limitSpinning();
            library = unpackAndLoad();
        } catch (IOException | LinkageError e) {
            throw new LearnException(explain(e), e);
        }
        hasThreads = library.find("omp_set_num_threads").isPresent();
        if (!hasThreads) {
            invoke(library, "LGBM_SetMaxThreads", FunctionDescriptor.of(JAVA_INT, JAVA_INT), 1);
        }
        loaded = library;
        return library;
    }

    /** By default a waiting thread of OpenMP spins for milliseconds, which makes a training crawl on a busy machine. */
    private static void limitSpinning() {
        if (OperatingSystem.IS_LINUX
                && System.getenv("OMP_WAIT_POLICY") == null
                && System.getenv("GOMP_SPINCOUNT") == null) {
            NativeCode.setVariable("GOMP_SPINCOUNT", "5000");
        }
    }

    /**
     * Calls a function of LightGBM's C API with so many threads. They are set in OpenMP for the calling thread alone. LightGBM's own
     * parameter {@code num_threads} must never be given, because it is one variable for all trainings of the process.
     *
     * @param arguments ints, longs, strings, arrays of numbers that the function reads, and segments; it may write to a segment of the heap
     */
    static void call(int threads, String function, Object... arguments) {
        SymbolLookup library = load();
        int before = swapThreads(library, threads);
        try (Arena arena = Arena.ofConfined()) {
            Object[] passed =
                    Stream.of(arguments).map(each -> toNative(each, arena)).toArray();
            MemoryLayout[] types = Stream.of(passed)
                    .map(each -> each instanceof Integer ? JAVA_INT : each instanceof Long ? JAVA_LONG : ADDRESS)
                    .toArray(MemoryLayout[]::new);
            if ((int) invoke(library, "LGBM_" + function, FunctionDescriptor.of(JAVA_INT, types), passed) != 0) {
                throw new LearnException("LightGBM failed: " + lastError(library));
            }
            for (int i = 0; i < arguments.length; i++) {
                if (arguments[i] instanceof MemorySegment output && !output.isNative()) {
                    output.copyFrom((MemorySegment) passed[i]);
                }
            }
        } finally {
            swapThreads(library, before);
        }
    }

    /** Calls a function whose last parameter receives a handle, and returns that. */
    static MemorySegment create(int threads, String function, Object... arguments) {
        long[] handle = new long[1];
        call(
                threads,
                function,
                Stream.concat(Stream.of(arguments), Stream.of(MemorySegment.ofArray(handle)))
                        .toArray());
        return MemorySegment.ofAddress(handle[0]);
    }

    /** Arrays are copied, because a call may take long and would otherwise hold up the garbage collector. */
    private static Object toNative(Object argument, Arena arena) {
        return switch (argument) {
            case String text -> arena.allocateFrom(text);
            case int[] values -> arena.allocateFrom(JAVA_INT, values);
            case long[] values -> arena.allocateFrom(JAVA_LONG, values);
            case float[] values -> arena.allocateFrom(JAVA_FLOAT, values);
            case double[] values -> arena.allocateFrom(JAVA_DOUBLE, values);
            case MemorySegment output when !output.isNative() -> arena.allocate(output.byteSize(), Long.BYTES);
            default -> argument;
        };
    }

    @SuppressWarnings("restricted")
    private static Object invoke(SymbolLookup library, String name, FunctionDescriptor type, Object... arguments) {
        MethodHandle function = FUNCTIONS.computeIfAbsent(
                name, _ -> Linker.nativeLinker().downcallHandle(library.findOrThrow(name), type));
        return NativeCode.invoke(function, arguments);
    }

    @SuppressWarnings("restricted")
    private static String lastError(SymbolLookup library) {
        MemorySegment text = (MemorySegment) invoke(library, "LGBM_GetLastError", FunctionDescriptor.of(ADDRESS));
        return text.reinterpret(Integer.MAX_VALUE).getString(0).strip();
    }

    private static int swapThreads(SymbolLookup library, int threads) {
        if (!hasThreads) {
            return 1;
        }
        int before = (int) invoke(library, "omp_get_max_threads", FunctionDescriptor.of(JAVA_INT));
        invoke(library, "omp_set_num_threads", FunctionDescriptor.ofVoid(JAVA_INT), threads);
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

    @SuppressWarnings("restricted")
    private static SymbolLookup unpackAndLoad() throws IOException {
        String system = OperatingSystem.IS_MAC ? "osx" : OperatingSystem.IS_WINDOWS ? "windows" : "linux";
        String ending = Map.of("osx", ".dylib", "windows", ".dll").getOrDefault(system, ".so");
        String platform = system + "/" + System.getProperty("os.arch").replace("amd64", "x86_64");
        Path folder = Files.createTempDirectory(
                LibraryFolder.get(WorkerEnvironment.current().scratch()), "lightgbm-");
        Path file = folder.resolve("lib_lightgbm" + ending);
        try (InputStream packed =
                lightgbmlib.class.getResourceAsStream("/lightgbm4j/" + platform + "/" + file.getFileName())) {
            if (packed == null) {
                throw new IOException("there is no build for " + platform);
            }
            Files.copy(packed, file);
            // Unlike the lookup, this says why a library does not load, as when OpenMP is missing.
            System.load(file.toAbsolutePath().toString());
            return SymbolLookup.libraryLookup(file, Arena.global());
        } finally {
            // What is loaded stays so without its file. Windows refuses, and leaves it to a later process.
            Stream.of(file, folder).forEach(each -> each.toFile().delete());
        }
    }
}

package io.akkord.table.internal.engine;

import io.akkord.api.internal.os.Procfs;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the operating system tells about a statement's thread, and about those that read for it. Any thread may ask. */
final class ThreadActivity {
    /** DuckDB's thread for I/O inherits the name of the thread that starts the engine. Linux keeps 15 characters. */
    static final String IO_THREAD = "akkord-duckdb";

    private static final ThreadLocal<ThreadActivity> OWN = ThreadLocal.withInitial(ThreadActivity::new);

    private final long id = Thread.currentThread().threadId();

    private final @Nullable File folder = ownFolder();

    private ThreadActivity() {}

    static ThreadActivity ofThisThread() {
        return OWN.get();
    }

    private static @Nullable File ownFolder() {
        try {
            return Procfs.currentThread();
        } catch (IOException notLinux) {
            return null;
        }
    }

    /** Whether a sample has more than the processor time. */
    boolean isDetailed() {
        return folder != null;
    }

    StallDetector.Sample sample() {
        long cpuNanos = ManagementFactory.getThreadMXBean().getThreadCpuTime(id);
        return folder == null
                ? new StallDetector.Sample(cpuNanos, false, "")
                : new StallDetector.Sample(
                        cpuNanos, isBusy(folder) || ioThreads().anyMatch(ThreadActivity::isBusy), read(folder, "io"));
    }

    private static Stream<File> ioThreads() {
        return Procfs.threads().filter(thread -> read(thread, "comm").strip().equals(IO_THREAD));
    }

    /**
     * The state is R if a thread runs or waits for a processor, and D if it waits for a disk. A wait for another thread
     * is in a futex; any other is for something outside, such as a FUSE mount. An unknown place is given as 0.
     */
    private static boolean isBusy(File thread) {
        String status = read(thread, "stat");
        String place = read(thread, "wchan");
        return status.contains(") R ") || status.contains(") D ") || (place.length() > 1 && !place.contains("futex"));
    }

    private static String read(File thread, String name) {
        try (InputStream in = new FileInputStream(new File(thread, name))) {
            return new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
        } catch (IOException unknown) {
            return "";
        }
    }
}

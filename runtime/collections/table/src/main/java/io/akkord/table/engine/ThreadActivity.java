package io.akkord.table.engine;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** What the operating system tells about one thread. Any thread may ask. */
final class ThreadActivity {
    private static final ThreadLocal<ThreadActivity> OWN = ThreadLocal.withInitial(ThreadActivity::new);

    @SuppressWarnings("deprecation") // Java 17 has no threadId().
    private final long id = Thread.currentThread().getId();

    private final @Nullable Path folder = ownFolder();

    private ThreadActivity() {}

    static ThreadActivity ofThisThread() {
        return OWN.get();
    }

    private static @Nullable Path ownFolder() {
        try {
            return Path.of("/proc/thread-self").toRealPath();
        } catch (IOException notLinux) {
            return null;
        }
    }

    /** Whether a sample has more than the processor time. */
    boolean isDetailed() {
        return folder != null;
    }

    StallDetector.Sample sample() {
        String status = read("stat");
        // The state follows the thread's name: R if it runs or waits for a processor, D if it waits for a disk.
        return new StallDetector.Sample(
                ManagementFactory.getThreadMXBean().getThreadCpuTime(id),
                status.contains(") R ") || status.contains(") D "),
                read("io"));
    }

    private String read(String name) {
        if (folder == null) {
            return "";
        }
        try (InputStream in = new FileInputStream(folder.resolve(name).toFile())) {
            return new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
        } catch (IOException unknown) {
            return "";
        }
    }
}

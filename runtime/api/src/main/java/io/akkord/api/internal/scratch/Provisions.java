package io.akkord.api.internal.scratch;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The owner's side of a task environment: what it is made of, and its end. */
public final class Provisions implements AutoCloseable {
    /** See the environment's methods of these names. */
    public record Limits(long workingMemory, int slots, List<String> allowedFiles) {
        public Limits {
            allowedFiles = List.copyOf(allowedFiles);
        }

        public static long defaultMemory() {
            return Runtime.getRuntime().maxMemory() / 2;
        }
    }

    private final ScratchFolder folder;
    private final @Nullable Supplier<String> stateFolder;
    private final Limits limits;
    private final LongConsumer spills;
    private final AtomicLong spilled = new AtomicLong();
    private final Map<Class<?>, AutoCloseable> shared = new HashMap<>();
    private final Deque<AutoCloseable> open = new ArrayDeque<>();

    /**
     * @param parent of the scratch folder
     * @param spills is told after each spill how many bytes there were so far
     */
    public Provisions(Path parent, Limits limits, LongConsumer spills) {
        this(parent, limits, spills, null);
    }

    /** @param stateFolder is null if nothing outlives the process */
    public Provisions(Path parent, Limits limits, LongConsumer spills, @Nullable Supplier<String> stateFolder) {
        this.stateFolder = stateFolder;
        this.folder = new ScratchFolder(parent);
        this.limits = limits;
        this.spills = spills;
        open.push(folder);
    }

    /** For threads of no worker; they end with the JVM. */
    public static Provisions ofThisProcess() {
        Runtime jvm = Runtime.getRuntime();
        Limits limits = new Limits(Limits.defaultMemory(), jvm.availableProcessors(), List.of("*"));
        Provisions all = new Provisions(Path.of(System.getProperty("java.io.tmpdir")), limits, bytes -> {});
        try {
            jvm.addShutdownHook(new Thread(all::close, "akkord-scratch"));
        } catch (IllegalStateException endsAlready) {
            // The next process deletes the folder.
        }
        return all;
    }

    public Path scratch() {
        return folder.path();
    }

    public String stateFolder() {
        return stateFolder == null ? scratch().resolve("state").toString() : stateFolder.get();
    }

    public Limits limits() {
        return limits;
    }

    public synchronized <T extends AutoCloseable> T shared(Class<T> type, Supplier<T> maker) {
        if (open.isEmpty()) {
            throw new IllegalStateException("the worker has stopped");
        }
        AutoCloseable one = shared.get(type);
        if (one == null) {
            one = maker.get();
            shared.put(type, one);
            open.push(one);
        }
        return type.cast(one);
    }

    public void spilled(long bytes) {
        if (bytes > 0) {
            spills.accept(spilled.addAndGet(bytes));
        }
    }

    public long spilledBytes() {
        return spilled.get();
    }

    /** Closes what is shared, the latest first, and deletes the folder. */
    @Override
    public synchronized void close() {
        shared.clear();
        while (!open.isEmpty()) {
            AutoCloseable next = open.pop();
            try {
                next.close();
            } catch (Exception e) {
                System.getLogger(Provisions.class.getName())
                        .log(System.Logger.Level.WARNING, next + " did not close", e);
            }
        }
    }
}

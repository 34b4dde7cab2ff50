package io.akkord.api.internal;

import io.akkord.api.TaskOptions;
import io.akkord.api.internal.scratch.Holds;
import io.akkord.api.internal.scratch.Provisions;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/**
 * The resources of a worker as the runtime and the collections see them. Users get a part of them as
 * {@link io.akkord.api.TaskEnvironment}. This class is thread-safe.
 */
public final class WorkerEnvironment {
    private static final ScopedValue<Bound> BOUND = ScopedValue.newInstance();

    private record Bound(WorkerEnvironment environment, Holds holds) {}

    private static final class OfProcess {
        static final WorkerEnvironment ENVIRONMENT = new WorkerEnvironment(Provisions.ofThisProcess());
    }

    private final Provisions given;
    private final IntSupplier idleSlots;

    /** Creates an environment that reports all slots but one as idle. */
    public WorkerEnvironment(Provisions given) {
        this(given, () -> given.limits().slots() - 1);
    }

    /** Creates an environment that obtains the number of idle slots from a supplier. */
    public WorkerEnvironment(Provisions given, IntSupplier idleSlots) {
        this.given = given;
        this.idleSlots = idleSlots;
    }

    /**
     * Returns the environment of the worker whose task the calling thread is running. Other threads and inline sessions
     * get a process-wide default. That default has a directory in {@code java.io.tmpdir}, half the heap size as working
     * memory, and access to all files.
     */
    public static WorkerEnvironment current() {
        Bound bound = TaskLocals.valueOf(BOUND);
        return bound == null ? OfProcess.ENVIRONMENT : bound.environment();
    }

    /**
     * Returns a carrier that makes this environment current for the calls that it runs. Use this method in threads that
     * a task starts.
     */
    public ScopedValue.Carrier bind() {
        return bind(new Holds());
    }

    /**
     * Binds this environment like {@link #bind()}, and tracks the blobs that the thread creates or receives in
     * {@code holds}.
     */
    public ScopedValue.Carrier bind(Holds holds) {
        return ScopedValue.where(BOUND, new Bound(this, holds));
    }

    /** Returns the blob references of the calling thread. */
    public static Holds holds() {
        Bound bound = TaskLocals.valueOf(BOUND);
        return bound == null ? new Holds() : bound.holds();
    }

    public Path scratch() {
        return given.scratch();
    }

    /**
     * Returns the path or URL of a durable directory in the checkpoint store, which all workers share. A collection
     * that writes a file there is responsible for deleting it. In an inline session, the directory lasts only as long
     * as the process.
     */
    public String stateFolder() {
        return given.stateFolder();
    }

    public long workingMemory() {
        return given.limits().workingMemory();
    }

    public int slots() {
        return given.limits().slots();
    }

    /**
     * Returns the number of slots that are currently idle. An operation may use that many extra threads, but the slots
     * are not reserved for it. For a task with {@linkplain TaskOptions#withSlots several slots}, the number includes
     * all but one of its own.
     */
    public int idleSlots() {
        return idleSlots.getAsInt();
    }

    /**
     * Returns the absolute directories and URLs under which collections may read and write, as set by
     * {@code akkord.files.allow}. The entry {@code *} allows all locations.
     */
    public List<String> allowedFiles() {
        return given.limits().allowedFiles();
    }

    public <T extends AutoCloseable> T shared(Class<T> type, Supplier<T> maker) {
        return given.shared(type, maker);
    }

    /**
     * Reports that an operation has spilled the given number of bytes to disk for lack of working memory. The worker
     * mentions spills in its log.
     */
    public void spilled(long bytes) {
        given.spilled(bytes);
    }

    /** Returns the total number of bytes that have been {@linkplain #spilled spilled} since the worker started. */
    public long spilledBytes() {
        return given.spilledBytes();
    }
}

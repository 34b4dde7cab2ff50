package io.akkord.api;

import io.akkord.api.internal.WorkerEnvironment;
import java.nio.file.Path;
import java.util.function.Supplier;

/**
 * Provides a running operation with the resources of its worker: scratch space, a memory budget and shared objects. This
 * class is thread-safe.
 */
public final class TaskEnvironment {

    private final WorkerEnvironment worker;

    private TaskEnvironment(WorkerEnvironment worker) {
        this.worker = worker;
    }

    /**
     * Returns the environment of the worker whose task the calling thread is running. Other threads and inline sessions
     * get a process-wide default. That default has a directory in {@code java.io.tmpdir}, half the heap size as working
     * memory, and access to all files.
     */
    public static TaskEnvironment current() {
        return new TaskEnvironment(WorkerEnvironment.current());
    }

    /**
     * Returns a private directory for temporary files. Delete the files that you create there. Leftover files are
     * removed when the worker stops or, after a crash, when the next worker starts.
     */
    public Path scratch() {
        return worker.scratch();
    }

    /**
     * Returns the number of bytes that all running operations together may use before spilling to disk, as set by
     * {@code akkord.worker.working-memory}.
     */
    public long workingMemory() {
        return worker.workingMemory();
    }

    /** Returns the number of operations that the worker can run concurrently. */
    public int slots() {
        return worker.slots();
    }

    /**
     * Returns the worker's single instance of a class, such as a connection pool. The supplier creates the instance on
     * first use, and the worker closes the instance at shutdown.
     */
    public <T extends AutoCloseable> T shared(Class<T> type, Supplier<T> maker) {
        return worker.shared(type, maker);
    }
}

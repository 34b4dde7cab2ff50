package io.akkord.api.internal.memory;

import io.akkord.api.internal.WorkerEnvironment;
import org.jspecify.annotations.Nullable;

/** Says how the worker treats the task that this thread runs. */
public abstract class RunningTask {

    private static final ThreadLocal<@Nullable RunningTask> CURRENT = new ThreadLocal<>();

    /** Returns null outside of the slots of a worker, as in an inline session. */
    public static @Nullable RunningTask current() {
        return CURRENT.get();
    }

    public final WorkerEnvironment.Binding bind() {
        CURRENT.set(this);
        return CURRENT::remove;
    }

    /** Returns the number of slots that the task has asked for. */
    public abstract int slots();

    /** Returns the size of the results that the worker holds for the task's graph. It takes time for each of them. */
    public abstract long bytesOfGraph();

    /** Returns whether the task is certain to run again after an {@link OutOfMemory.Displaced}. */
    public abstract boolean mayBeDisplaced();
}

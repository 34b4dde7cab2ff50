package io.akkord.api.internal.memory;

import io.akkord.api.internal.TaskLocals;
import org.jspecify.annotations.Nullable;

/** Says how the worker treats the task that this thread runs. */
public abstract class RunningTask {

    private static final ScopedValue<RunningTask> CURRENT = ScopedValue.newInstance();

    /** Returns null outside of the slots of a worker, as in an inline session. */
    public static @Nullable RunningTask current() {
        return TaskLocals.valueOf(CURRENT);
    }

    public final ScopedValue.Carrier bind(ScopedValue.Carrier others) {
        return others.where(CURRENT, this);
    }

    /** Returns the number of slots that the task has asked for. */
    public abstract int slots();

    /** Returns the size of the results that the worker holds for the task's graph. It takes time for each of them. */
    public abstract long bytesOfGraph();

    /** Returns whether the task is certain to run again after an {@link OutOfMemory.Displaced}. */
    public abstract boolean mayBeDisplaced();
}

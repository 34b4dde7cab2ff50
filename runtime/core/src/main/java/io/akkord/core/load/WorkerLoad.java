package io.akkord.core.load;

import io.akkord.core.liveness.WorkerInfo;

/** The whole load of one worker under one registration. Any thread may read it, and {@link ClusterLoad} changes it under its lock. */
public final class WorkerLoad {
    private final WorkerInfo info;
    private volatile Load total = Load.NONE;

    /** The part of the load that only the worker knows. */
    volatile LoadReport reported = LoadReport.NONE;

    /** Whether the worker is registered and is not about to leave. */
    boolean takesTasks;

    WorkerLoad(WorkerInfo info) {
        this.info = info;
    }

    public WorkerInfo info() {
        return info;
    }

    public LoadReport report() {
        return reported;
    }

    public Load total() {
        return total;
    }

    void replace(Load before, Load after) {
        Load changed = total.plus(after).minus(before);
        total = changed;
    }
}

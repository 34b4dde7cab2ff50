package io.akkord.execution.call;

/**
 * Makes a task's requests to Akkord wait until its graph has committed everything that the task may have seen. A pure task can run
 * ahead of the commit, and must not pass on a value that a crash would replace. A barrier applies to the calls that its carrier runs.
 */
public final class CommitBarrier {

    private static final ScopedValue<Runnable> BOUND = ScopedValue.newInstance();

    private CommitBarrier() {}

    /** @param wait returns when the graph of the running task has committed the events that it holds now */
    public static ScopedValue.Carrier bind(ScopedValue.Carrier others, Runnable wait) {
        return others.where(BOUND, wait);
    }

    /** Returns at once unless this thread runs a task whose graph holds events. */
    public static void await() {
        if (BOUND.isBound()) {
            BOUND.get().run();
        }
    }
}

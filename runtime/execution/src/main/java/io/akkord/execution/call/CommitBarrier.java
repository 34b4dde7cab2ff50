package io.akkord.execution.call;

/**
 * Makes a task's requests to Akkord wait until its graph has committed everything that the task may have seen. A pure task can run
 * ahead of the commit, and must not pass on a value that a crash would replace. A barrier applies to the thread that binds it, until
 * it is closed.
 */
public final class CommitBarrier implements AutoCloseable {

    private static final ThreadLocal<Runnable> BOUND = ThreadLocal.withInitial(() -> () -> {});

    private final Runnable before = BOUND.get();

    private CommitBarrier() {}

    /** @param wait returns when the graph of the running task has committed the events that it holds now */
    public static CommitBarrier bind(Runnable wait) {
        CommitBarrier barrier = new CommitBarrier();
        BOUND.set(wait);
        return barrier;
    }

    /** Returns at once unless this thread runs a task whose graph holds events. */
    public static void await() {
        BOUND.get().run();
    }

    @Override
    public void close() {
        BOUND.set(before);
    }
}

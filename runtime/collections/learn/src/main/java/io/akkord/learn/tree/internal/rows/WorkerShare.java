package io.akkord.learn.tree.internal.rows;

import io.akkord.api.TaskEnvironment;
import io.akkord.api.internal.Surroundings;
import io.akkord.learn.fitting.Interrupts;
import java.util.function.Supplier;

/** Shares the working memory and the idle slots of one worker between the tasks that grow trees. Safe for use by several threads. */
public final class WorkerShare implements AutoCloseable {

    private final TaskEnvironment environment = TaskEnvironment.current();
    private long reserved;
    private int running;
    private int waiting;

    private WorkerShare() {}

    public static WorkerShare current() {
        return TaskEnvironment.current().shared(WorkerShare.class, WorkerShare::new);
    }

    /** Runs the work as soon as so much memory is free, or no other work runs. */
    public <R> R withMemory(long bytes, Supplier<R> work) {
        reserve(bytes);
        try {
            return work.get();
        } finally {
            release(bytes);
        }
    }

    private synchronized void reserve(long bytes) {
        waiting++;
        try {
            // The tasks of an inline session take turns, so no other one could free memory during this wait.
            while (Surroundings.ofThisThread() == null
                    && running > 0
                    && reserved + bytes > environment.workingMemory()) {
                wait();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            Interrupts.check();
        } finally {
            waiting--;
        }
        reserved += bytes;
        running++;
    }

    private synchronized void release(long bytes) {
        reserved -= bytes;
        running--;
        notifyAll();
    }

    /** Returns how many threads one running task may use now: its own, and its share of the slots that are idle or wait here. */
    public synchronized int threads() {
        int slots = Math.min(Runtime.getRuntime().availableProcessors(), running + waiting + environment.idleSlots());
        return Math.max(1, slots / Math.max(1, running));
    }

    /** Returns the same for threads that each need further memory. */
    public synchronized int threads(long bytesOfEach) {
        long free = Math.max(0, environment.workingMemory() - reserved) / Math.max(1, running);
        return (int) Math.min(threads(), 1 + free / bytesOfEach);
    }

    @Override
    public void close() {}
}

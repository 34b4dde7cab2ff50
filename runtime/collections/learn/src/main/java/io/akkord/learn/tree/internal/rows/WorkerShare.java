package io.akkord.learn.tree.internal.rows;

import io.akkord.api.internal.WorkerEnvironment;
import io.akkord.api.internal.memory.MemoryBudget;
import io.akkord.learn.internal.fitting.Interrupts;
import java.util.function.Supplier;

/** Reserves memory for the tasks that grow trees on one worker, and divides its idle slots among them. Safe for use by several threads. */
public final class WorkerShare implements AutoCloseable {

    private final WorkerEnvironment environment = WorkerEnvironment.current();
    private final MemoryBudget budget = MemoryBudget.of(environment);
    private int running;
    private int waiting;

    private WorkerShare() {}

    public static WorkerShare current() {
        return WorkerEnvironment.current().shared(WorkerShare.class, WorkerShare::new);
    }

    /** Runs the work as soon as so much memory is free, or no other work runs. */
    public <R> R withMemory(long bytes, Supplier<R> work) {
        MemoryBudget.Claim memory = reserve(bytes);
        count(1, 0);
        try (memory) {
            return work.get();
        } finally {
            count(-1, 0);
        }
    }

    private MemoryBudget.Claim reserve(long bytes) {
        count(0, 1);
        try {
            return budget.reserve(bytes);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            Interrupts.check();
            throw new IllegalStateException(e);
        } finally {
            count(0, -1);
        }
    }

    private synchronized void count(int moreRunning, int moreWaiting) {
        running += moreRunning;
        waiting += moreWaiting;
    }

    /** Returns how many threads one running task may use now: its own, and its share of the slots that are idle or wait here. */
    public synchronized int threads() {
        int slots = Math.min(Runtime.getRuntime().availableProcessors(), running + waiting + environment.idleSlots());
        return Math.max(1, slots / Math.max(1, running));
    }

    /** Returns the same for threads that each need further memory. */
    public synchronized int threads(long bytesOfEach) {
        long free = budget.free() / Math.max(1, running);
        return (int) Math.min(threads(), 1 + free / bytesOfEach);
    }

    @Override
    public void close() {}
}

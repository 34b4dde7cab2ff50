package io.akkord.actors.worker;

/**
 * How long slots may wait awake, all together. It pays if the next task comes sooner than a thread wakes, which is known only
 * when it has come; so each task that ends gives time, and who waits uses it up. Slots that are given a task now and then leave
 * the processor to the supervisors from which they get it. For callers under the host's lock.
 */
final class SpinBudget {

    /** Twice what it costs to wake a thread. */
    private static final long EACH_TASK_NANOS = 100_000;

    private static final long MOST_NANOS = 20_000_000;

    private long left;

    void taskEnded() {
        left = Math.min(MOST_NANOS, left + EACH_TASK_NANOS);
    }

    void spent(long nanos) {
        left = Math.max(0, left - nanos);
    }

    long left() {
        return left;
    }
}

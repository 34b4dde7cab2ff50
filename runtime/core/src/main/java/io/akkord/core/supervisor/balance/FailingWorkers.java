package io.akkord.core.supervisor.balance;

import java.util.HashMap;
import java.util.Map;

/** The workers on which a graph's tasks keep failing. Such a worker always looks free, so it must not attract stalled tasks. */
public final class FailingWorkers {
    private static final int FAILURES_IN_A_ROW = 3;
    private static final long MEMORY_NANOS = 10_000_000_000L;

    private record Streak(int failures, long lastNanos) {}

    private final Map<Integer, Streak> streaks = new HashMap<>();

    public void failed(int worker, long nowNanos) {
        streaks.merge(worker, new Streak(1, nowNanos), (before, one) -> new Streak(before.failures() + 1, nowNanos));
    }

    public void completed(int worker) {
        streaks.remove(worker);
    }

    boolean contains(int worker, long nowNanos) {
        Streak streak = streaks.get(worker);
        return streak != null && streak.failures() >= FAILURES_IN_A_ROW && nowNanos - streak.lastNanos() < MEMORY_NANOS;
    }

    /** Whether the next try of a task should go to another worker, if there is one. */
    public boolean avoids(int task, int worker) {
        return false;
    }

    /** Whether {@link #avoids} may hold for this task. */
    public boolean concerns(int task) {
        return false;
    }
}

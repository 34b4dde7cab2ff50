package io.akkord.core.allocation;

import java.util.HashSet;
import java.util.Set;

/**
 * The workers on which what becomes free is kept for a large request. Their running tasks may take hours, or wait for one of the tasks
 * that are held back. Each reservation is therefore followed by a pause of the same length, and the next one lasts twice as long
 * and covers one more worker, so it eventually outlasts tasks of any length.
 */
final class ReservedWorkers {
    private static final long FIRST_NANOS = 10_000_000_000L;

    private final Set<Long> workers = new HashSet<>();
    private long sinceNanos;
    private int round;

    /** Returns whether the worker is reserved now. */
    boolean reserve(long worker, long nowNanos) {
        if (!workers.isEmpty() && nowNanos - sinceNanos >= 2 * (FIRST_NANOS << round)) {
            workers.clear();
            round++;
        }
        sinceNanos = workers.isEmpty() ? nowNanos : sinceNanos;
        if (workers.size() <= round) {
            workers.add(worker);
        }
        return workers.contains(worker) && nowNanos - sinceNanos < FIRST_NANOS << round;
    }

    boolean isEmpty() {
        return workers.isEmpty();
    }

    void clear() {
        workers.clear();
        round = 0;
    }
}

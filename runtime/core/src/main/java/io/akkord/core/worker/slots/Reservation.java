package io.akkord.core.worker.slots;

import io.akkord.core.worker.state.TaskRow;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Keeps what a task lacks from later tasks.
 *
 * <p>The running tasks may take hours, or wait for one of the tasks that are held back. A reservation is therefore
 * suspended after some time, until enough of the tasks that ran at that moment have ended. It then holds for twice as
 * long as the task has waited so far, so it eventually outlasts tasks of any length.
 */
final class Reservation {

    private static final long FIRST_HOLD_NANOS = 5_000_000_000L;

    final TaskRow row;
    final Map<String, Integer> needs;

    /** It only grows, because two kinds of tasks could otherwise take turns at keeping the task out. */
    private final Set<String> lacked = new TreeSet<>();

    private final long sinceNanos;
    private long untilNanos;
    private boolean lacksResources;

    /** What the tasks that outlasted the reservation still occupy. It is null unless the reservation is suspended. */
    private @Nullable Occupancy longTasks;

    Reservation(TaskRow row, Map<String, Integer> needs, long nowNanos) {
        this.row = row;
        this.needs = needs;
        this.sinceNanos = nowNanos;
        this.untilNanos = nowNanos + FIRST_HOLD_NANOS;
    }

    /** Notes what the task lacks now. */
    void lacks(List<String> names) {
        lacked.addAll(names);
        if (row.excludesSteps) {
            lacked.addAll(List.of(Occupancy.SLOTS, Occupancy.STEP_THREADS));
        }
        lacksResources = !names.stream().allMatch(Occupancy::isThreads);
    }

    /** Returns the amount that later tasks must leave. No thread idles for a task that still waits for a resource. */
    int held(String name) {
        boolean holds = longTasks == null && lacked.contains(name) && !(lacksResources && Occupancy.isThreads(name));
        return holds ? needs.getOrDefault(name, 0) : 0;
    }

    /** Returns whether a further reservation of this amount would only wait for the same tasks. */
    boolean covers(String name, int amount) {
        return longTasks == null ? held(name) > 0 : lacked.contains(name) && longTasks.free(name) < amount;
    }

    /** Returns whether the task needs only a thread and one unit of a resource, so that no task is smaller. */
    boolean isSmall() {
        return row.slots == 1 && needs.size() == 2 && needs.values().stream().allMatch(amount -> amount == 1);
    }

    /** Returns whether the reservation has been suspended by this call. */
    boolean suspendIfOverdue(Occupancy running, long nowNanos) {
        if (longTasks != null || nowNanos - untilNanos < 0 || running.leaves(needs)) {
            return false;
        }
        longTasks = running.copy();
        return true;
    }

    /** Returns whether the task that has ended is one of those that outlasted the reservation. */
    boolean ended(TaskRow other, long nowNanos) {
        if (longTasks == null || !longTasks.remove(other)) {
            return false;
        }
        if (longTasks.leaves(needs)) {
            longTasks = null;
            untilNanos = nowNanos + 2 * (nowNanos - sinceNanos);
        }
        return true;
    }
}

package io.akkord.core.worker.slots;

import io.akkord.core.worker.state.RunningBody;
import io.akkord.core.worker.state.TaskRow;
import io.akkord.core.worker.state.WorkerGraph;
import io.akkord.core.worker.state.WorkerPort;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Decides with how many slots a pure task runs again after it has run out of memory beside others. Each such failure
 * doubles its slots, to at least a quarter of the worker, and the last one also keeps steps out. An impure task is repeated as it
 * is, as if its worker had died.
 *
 * <p>A neighbour may be waiting for the task, and the task for one that it keeps out. Both the wait for the additional
 * slots and their use are therefore limited in time.
 */
final class MemoryRetries {

    /** After each of these waits the task runs beside its long neighbours. Its failure after the last one counts. */
    private static final List<Duration> WAITS =
            List.of(Duration.ofSeconds(10), Duration.ofMinutes(1), Duration.ofMinutes(10));

    private static final long LEAST_HOLD_NANOS = 30_000_000_000L;

    /** The additional slots are kept for so many times the length of the longest run that failed. */
    private static final int HOLD_FACTOR = 4;

    /** A task that has waited this long may move to another worker. */
    private static final long MOVE_NANOS = 5_000_000_000L;

    /** Other workers do not know of the failures here, so only the number of its attempt keeps a task from moving for ever. */
    private static final int LAST_MOVED_ATTEMPT = 3;

    private static final int LAST_REPLAYED_ATTEMPT = 12;

    /** An impure task may itself be what fills the heap. */
    private static final int MAX_REPETITIONS = 3;

    /** Lowers the slots of a task that waits or runs, and lets steps run beside it. */
    interface Narrowing {
        void narrow(TaskRow row, int slots);
    }

    private record Key(WorkerGraph graph, int task) {}

    private static final class Shortage {
        int slots;
        boolean excludesSteps;
        int expiredWaits;
        boolean hasWaitExpired;
        long holdNanos = LEAST_HOLD_NANOS;

        boolean isLastRun() {
            return hasWaitExpired && expiredWaits == WAITS.size() - 1;
        }
    }

    private final WorkerSettings settings;
    private final WorkerPort port;
    private final Narrowing narrowing;

    /** It outlives the rows, because a task that has made calls comes back as a new attempt. */
    private final Map<Key, Shortage> shortages = new LinkedHashMap<>();

    private final Map<Key, Integer> repetitions = new LinkedHashMap<>();

    private final Map<TaskRow, Shortage> widened = new LinkedHashMap<>();

    MemoryRetries(WorkerSettings settings, WorkerPort port, Narrowing narrowing) {
        this.settings = settings;
        this.port = port;
        this.narrowing = narrowing;
    }

    /** A task has run out of memory beside others. Returns whether it is to run again. */
    boolean failed(TaskRow row, long ranNanos) {
        if (row.isImpure() || (row.hasCalled && row.attempt > LAST_REPLAYED_ATTEMPT)) {
            return false;
        }
        Shortage shortage = shortages.computeIfAbsent(new Key(row.graph, row.task), any -> new Shortage());
        if (shortage.isLastRun()) {
            return false;
        }
        shortage.expiredWaits += shortage.hasWaitExpired ? 1 : 0;
        shortage.holdNanos = Math.max(shortage.holdNanos, HOLD_FACTOR * ranNanos);
        shortage.excludesSteps |= row.slots == settings.slots();
        int doubled = 2 * Math.max(shortage.slots, row.slots);
        shortage.slots = Math.min(settings.slots(), Math.max(doubled, settings.slots() / 4));
        return true;
    }

    /** An impure task has run out of memory that others may have taken. Returns whether it is to run again. */
    boolean failedImpure(TaskRow row) {
        if (row.survivesExhaustion) {
            repetitions.merge(new Key(row.graph, row.task), 1, Integer::sum);
        }
        return row.survivesExhaustion;
    }

    /** Sets what a task needs that has become ready. */
    void size(TaskRow row) {
        row.survivesExhaustion = row.isImpure()
                && (repetitions.isEmpty()
                        || repetitions.getOrDefault(new Key(row.graph, row.task), 0) < MAX_REPETITIONS);
        Shortage shortage = shortages.isEmpty() ? null : shortages.get(new Key(row.graph, row.task));
        if (shortage == null) {
            row.slots = ownSlots(row);
            return;
        }
        shortage.hasWaitExpired = false;
        row.widen(shortage.slots, shortage.excludesSteps);
        widened.put(row, shortage);
    }

    /** An inline worker also gets tasks that are larger than itself. */
    private int ownSlots(TaskRow row) {
        return row.slots == 1 ? 1 : Math.min(row.options().slots(), settings.slots());
    }

    void tick() {
        widened.keySet().removeIf(TaskRow::isGone);
        if (widened.isEmpty()) {
            return;
        }
        List<RunningBody> bodies = port.running(0);
        bodies.forEach(this::limitHold);
        widened.forEach((row, shortage) -> {
            if (row.state == TaskRow.State.READY) {
                limitWait(row, shortage, bodies);
            }
        });
    }

    private void limitHold(RunningBody body) {
        TaskRow row = body.row();
        Shortage shortage = widened.get(row);
        if (shortage != null && row.state == TaskRow.State.STARTED && body.micros() * 1000 >= shortage.holdNanos) {
            widened.remove(row);
            narrowing.narrow(row, ownSlots(row));
        }
    }

    private void limitWait(TaskRow row, Shortage shortage, List<RunningBody> bodies) {
        long waited = port.nanos() - row.readyNanos;
        long limit = WAITS.get(shortage.expiredWaits).toNanos();
        row.staysHere = waited < MOVE_NANOS || row.attempt > LAST_MOVED_ATTEMPT;
        if (waited < limit) {
            return;
        }
        List<TaskRow> longTasks = bodies.stream()
                .filter(body -> body.micros() * 1000 >= limit && !widened.containsKey(body.row()))
                .map(RunningBody::row)
                .toList();
        int left = settings.slots()
                - longTasks.stream()
                        .mapToInt(other -> other.isStep() ? 0 : other.slots)
                        .sum();
        if (left >= ownSlots(row) && (left < row.slots || (row.excludesSteps && !longTasks.isEmpty()))) {
            shortage.hasWaitExpired = true;
            row.isLastRun = shortage.isLastRun();
            narrowing.narrow(row, left);
        }
    }

    /** Counts the slots that running tasks occupy without their supervisors' knowledge. */
    int addedSlots() {
        return widened.keySet().stream()
                .filter(row -> !row.gone && row.state == TaskRow.State.STARTED)
                .mapToInt(row -> row.slots - ownSlots(row))
                .sum();
    }

    void forget(WorkerGraph graph) {
        shortages.keySet().removeIf(key -> key.graph() == graph);
        repetitions.keySet().removeIf(key -> key.graph() == graph);
    }
}

package io.akkord.core.supervisor;

import io.akkord.core.message.Failure;
import io.akkord.core.message.ToWorker;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.core.supervisor.state.TaskTable;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The stored values that workers cannot read and that cannot be computed again: results of impure tasks, and values that waits were
 * given. One worker's failure proves no loss, so the worker is asked to read again until it succeeds or an operator declares the value
 * lost. Only that declaration is recorded. The next supervisor learns the rest from the next failed read.
 *
 * <p>A pure result is waited for in the same way during its {@link RecomputationPauses}.
 */
public final class UnreadableResults {
    private static final long FIRST_PAUSE_NANOS = 250_000_000L;
    private static final long LONGEST_PAUSE_NANOS = 4_000_000_000L;

    /** Workers do not report successful reads, so a read counts as one if no failure is reported for this long. */
    private static final long SILENCE_NANOS = 3_000_000_000L;

    private static final int MOST_NAMED = 5;

    private record Read(int task, WorkerSession reader) {}

    private enum Phase {
        FAILED,
        PAUSING,
        ASKED
    }

    private static final class BackOff {
        Phase phase = Phase.FAILED;
        long pauseNanos = FIRST_PAUSE_NANOS;
        long sinceNanos;
    }

    private final GraphView state;
    private final TaskTable tasks;
    private final Recorder recorder;
    private final TaskReports reports;
    private final Map<Read, BackOff> reads = new LinkedHashMap<>();
    private final RecomputationPauses recomputations = new RecomputationPauses();

    public UnreadableResults(GraphView state, Recorder recorder, TaskReports reports) {
        this.state = state;
        this.tasks = state.tasks();
        this.recorder = recorder;
        this.reports = reports;
    }

    /** Takes a failed read from the checkpoint store, and returns whether the worker has to wait for that value. */
    boolean waitsFor(int task, int worker, long nowNanos) {
        WorkerSession reader = recorder.sessions().get(worker);
        boolean waits = isPureAndStored(task) ? !recomputations.allow(task, nowNanos) : isOnlyInStore(task, worker);
        if (reader == null || !waits) {
            return false;
        }
        BackOff backOff = reads.computeIfAbsent(new Read(task, reader), isNew -> new BackOff());
        if (backOff.phase == Phase.ASKED) {
            backOff.phase = Phase.FAILED;
        }
        return true;
    }

    boolean isPureAndStored(int task) {
        return !state.graph().options(task).impure()
                && tasks.place(task) == TaskTable.PLACE_CHECKPOINT
                && !tasks.has(task, TaskTable.DISPATCHED);
    }

    private boolean isOnlyInStore(int task, int worker) {
        if (tasks.has(task, TaskTable.DISPATCHED)) {
            return state.waits().awaits(task) && state.attemptAt(task, worker) > 0;
        }
        return state.graph().options(task).impure()
                && tasks.place(task) == TaskTable.PLACE_CHECKPOINT
                && tasks.worker(task) == TaskTable.NO_WORKER;
    }

    /** Asks for the reads that are due, and forgets those that are over. */
    public void advance(long nowNanos) {
        if (!reads.isEmpty()) {
            SourceUpdates moves = new SourceUpdates(state);
            reads.entrySet().removeIf(entry -> !advance(entry.getKey(), entry.getValue(), nowNanos, moves));
            moves.send(recorder);
        }
    }

    /** Returns whether the worker still waits. */
    private boolean advance(Read read, BackOff backOff, long nowNanos, SourceUpdates moves) {
        int worker = read.reader().worker;
        if (recorder.sessions().get(worker) != read.reader()) {
            return false;
        }
        if (!isOnlyInStore(read.task(), worker) && !isPureAndStored(read.task())) {
            moves.add(worker, read.task());
            return false;
        }
        if (backOff.phase == Phase.FAILED) {
            backOff.phase = Phase.PAUSING;
            backOff.sinceNanos = nowNanos;
        } else if (backOff.phase == Phase.PAUSING && nowNanos - backOff.sinceNanos >= backOff.pauseNanos) {
            moves.add(worker, read.task());
            backOff.phase = Phase.ASKED;
            backOff.sinceNanos = nowNanos;
            backOff.pauseNanos = Math.min(2 * backOff.pauseNanos, LONGEST_PAUSE_NANOS);
        }
        return backOff.phase != Phase.ASKED || nowNanos - backOff.sinceNanos < SILENCE_NANOS;
    }

    /** The tasks whose values are waited for and cannot be computed again. */
    public int[] tasks() {
        return reads.keySet().stream()
                .filter(read -> !state.isEnded() && isOnlyInStore(read.task(), read.reader().worker))
                .mapToInt(Read::task)
                .distinct()
                .toArray();
    }

    /** Fails the tasks whose values are waited for. Returns the refusal if there are none. */
    public Optional<String> declareLost(String by) {
        int[] lost = tasks();
        if (lost.length == 0) {
            return Optional.of("the graph is not waiting for a stored result that cannot be read");
        }
        Failure failure = TaskReports.lostResult("was declared lost by " + by);
        for (int task : lost) {
            if (tasks.has(task, TaskTable.DISPATCHED)) {
                reports.unsatisfiable(task, failure);
            } else {
                recorder.record(new GraphEvent.ResultsMissing(ToWorker.FROM_CHECKPOINT, new int[] {task}, new int[0]));
                reports.irreplaceable(task, failure);
            }
        }
        reads.keySet().removeIf(read -> Arrays.stream(lost).anyMatch(task -> task == read.task()));
        return Optional.empty();
    }

    /** What the graph's status says while a value is waited for. */
    public Optional<String> message() {
        if (reads.isEmpty()) {
            return Optional.empty();
        }
        List<Read> irreplaceable = reads.keySet().stream()
                .filter(read -> !isPureAndStored(read.task()))
                .toList();
        return Optional.of(
                irreplaceable.isEmpty()
                        ? describe(reads.keySet())
                                + ", although it was computed again. The graph resumes when the store is back."
                        : describe(irreplaceable)
                                + ", and cannot be computed again. The graph resumes when the store is back or the file is restored."
                                + " If the result is gone for good, fail its task with: akkord resume GRAPH --declare-lost");
    }

    private String describe(Collection<Read> failed) {
        return "waits for the checkpoint store: the stored result of "
                + named(failed, read -> "task " + state.graph().key(read.task())) + " cannot be read on "
                + named(failed, read -> read.reader().info.node());
    }

    private static String named(Collection<Read> failed, Function<Read, String> name) {
        List<String> names = failed.stream().map(name).distinct().toList();
        return names.stream().limit(MOST_NAMED).collect(Collectors.joining(", "))
                + (names.size() > MOST_NAMED ? " and " + (names.size() - MOST_NAMED) + " more" : "");
    }
}

package io.akkord.core.supervisor;

import io.akkord.core.admin.PendingTasks;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.core.supervisor.state.RetryReport;
import io.akkord.core.supervisor.state.TaskTable;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;

/** Records the retries that workers ask for, and holds each task back until its pause is over. */
final class RetryPauses implements Deadlines {

    private record Pause(long dueMillis, int task) {}

    private static final long MILLIS_BETWEEN_WARNINGS = 60_000;

    private final GraphView state;
    private final Recorder recorder;
    private final TaskReports reports;
    private final TreeSet<Pause> pauses =
            new TreeSet<>(Comparator.comparingLong(Pause::dueMillis).thenComparingInt(Pause::task));
    private final BitSet pausing = new BitSet();
    private long nextWarningMillis;

    RetryPauses(GraphView state, Recorder recorder, TaskReports reports) {
        this.state = state;
        this.recorder = recorder;
        this.reports = reports;
        state.retries().byTask().forEach((task, retry) -> pause(task, retry.dueMillis()));
    }

    void wanted(int worker, ToSupervisor.Failed failed, long wallMillis) {
        if (reports.endsLastAttempt(worker, failed)) {
            int task = failed.task();
            int failures = state.retries().failures(task) + failed.tries();
            long due = wallMillis
                    + state.graph().options(task).retry().backoffAfter(failures).toMillis();
            recorder.record(new GraphEvent.RetryScheduled(
                    task, failed.attempt(), worker, failed.tries(), failed.failure(), due));
            pause(task, due);
            warn(task, wallMillis);
        }
    }

    private void warn(int task, long wallMillis) {
        if (wallMillis >= nextWarningMillis) {
            nextWarningMillis = wallMillis + MILLIS_BETWEEN_WARNINGS;
            PendingTasks.Retrying retrying = RetryReport.of(state, task);
            recorder.instruct(new Instruction.Warn("task " + retrying.key() + " " + retrying.describe()));
        }
    }

    private void pause(int task, long dueMillis) {
        pauses.add(new Pause(dueMillis, task));
        pausing.set(task);
    }

    boolean isPausing(int task) {
        return pausing.get(task);
    }

    @Override
    public long nextDueMillis() {
        return pauses.isEmpty() ? Long.MAX_VALUE : pauses.first().dueMillis();
    }

    @Override
    public void advance(long wallMillis) {
        while (nextDueMillis() <= wallMillis) {
            pausing.clear(Objects.requireNonNull(pauses.pollFirst()).task());
        }
    }

    /** Ends all pauses. */
    void expedite(String by, long wallMillis) {
        if (!pauses.isEmpty()) {
            recorder.record(new GraphEvent.RetriesExpedited(by, wallMillis));
            pauses.clear();
            pausing.clear();
        }
    }

    /** Describes the retries, for people; empty unless a task waits for its next try. */
    Optional<String> status() {
        return !pauses.isEmpty()
                        && pauses.stream().anyMatch(pause -> state.tasks().has(pause.task(), TaskTable.QUEUED))
                ? RetryReport.message(state)
                : Optional.empty();
    }
}

package io.akkord.core.supervisor.waits;

import io.akkord.core.message.ToSupervisor;
import io.akkord.core.replay.RetryTable;
import io.akkord.core.supervisor.decision.Recorder;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.core.supervisor.state.TaskTable;
import io.akkord.core.supervisor.workers.TaskReports;
import java.time.Instant;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;

/** Records the retries that workers ask for, and holds each task back until its pause is over. */
public final class RetryPauses implements Deadlines {

    private record Pause(long dueMillis, int task) {}

    private final GraphView state;
    private final Recorder recorder;
    private final TaskReports reports;
    private final TreeSet<Pause> pauses =
            new TreeSet<>(Comparator.comparingLong(Pause::dueMillis).thenComparingInt(Pause::task));
    private final BitSet pausing = new BitSet();

    public RetryPauses(GraphView state, Recorder recorder, TaskReports reports) {
        this.state = state;
        this.recorder = recorder;
        this.reports = reports;
        state.retries().byTask().forEach((task, retry) -> pause(task, retry.dueMillis()));
    }

    public void wanted(int worker, ToSupervisor.Failed failed, long wallMillis) {
        if (reports.endsLastAttempt(worker, failed)) {
            int task = failed.task();
            int failures = state.retries().failures(task) + failed.tries();
            long due = wallMillis
                    + state.graph().options(task).retry().backoffAfter(failures).toMillis();
            recorder.record(new GraphEvent.RetryScheduled(
                    task, failed.attempt(), worker, failed.tries(), failed.failure(), due));
            pause(task, due);
        }
    }

    private void pause(int task, long dueMillis) {
        pauses.add(new Pause(dueMillis, task));
        pausing.set(task);
    }

    public boolean isPausing(int task) {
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

    /** Describes the pause that ends first, for people; empty if there is none. */
    public Optional<String> status() {
        return pauses.stream()
                .filter(pause -> state.tasks().has(pause.task(), TaskTable.QUEUED))
                .findFirst()
                .map(pause -> describe(pause.task()));
    }

    private String describe(int task) {
        RetryTable.Retry retry = Objects.requireNonNull(state.retries().byTask().get(task));
        return "task " + state.graph().key(task) + " waits until " + Instant.ofEpochMilli(retry.dueMillis())
                + " for try " + (retry.failures() + 1) + " of "
                + state.graph().options(task).retry().maxTries() + ", after " + retry.cause();
    }
}

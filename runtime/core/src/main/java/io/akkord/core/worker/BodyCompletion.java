package io.akkord.core.worker;

import io.akkord.api.RetryPolicy;
import io.akkord.core.message.Failure;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.worker.dataflow.InputFlow;
import io.akkord.core.worker.dataflow.Subscriptions;
import io.akkord.core.worker.slots.Slots;
import io.akkord.core.worker.slots.UnrecordedCompletions;
import io.akkord.core.worker.state.LocalTask;
import io.akkord.core.worker.state.Outcome;
import io.akkord.core.worker.state.TaskRow;
import io.akkord.core.worker.state.WorkerGraph;
import io.akkord.core.worker.state.WorkerPort;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** What follows when the body of a task has ended, and when the journal holds how. */
final class BodyCompletion {

    /** A task is retried here for so long before the journal, and so an operator, hears of it. */
    private static final Duration UNTIL_FIRST_RECORD = Duration.ofSeconds(5);

    private static final Duration BETWEEN_RECORDS = Duration.ofSeconds(1);

    private final WorkerPort port;
    private final InputFlow inputs;
    private final Subscriptions subscriptions;
    private final Slots slots;
    private final UnrecordedCompletions unrecorded;

    BodyCompletion(
            WorkerPort port,
            InputFlow inputs,
            Subscriptions subscriptions,
            Slots slots,
            UnrecordedCompletions unrecorded) {
        this.port = port;
        this.inputs = inputs;
        this.subscriptions = subscriptions;
        this.slots = slots;
        this.unrecorded = unrecorded;
    }

    /** A body returned whose row still counts. */
    void succeeded(TaskRow row, Outcome outcome) {
        WorkerGraph graph = row.graph;
        LocalTask local = Objects.requireNonNull(row.local);
        graph.removeRow(local);
        local.hold(outcome.size(), false, row.isWithheld());
        unrecorded.add(graph, local, row.attempt, outcome);
        inputs.done(graph, row);
        if (!row.isWithheld()) {
            publish(graph, local);
        }
    }

    private void publish(WorkerGraph graph, LocalTask local) {
        inputs.wake(graph, local);
        subscriptions.serve(graph, local);
    }

    /** A body threw, was interrupted, or could not be run, and its row still counts. */
    void failed(TaskRow row, Failure failure, boolean retriable) {
        WorkerGraph graph = row.graph;
        row.tries++;
        row.abandonBody();
        row.waited = null;
        RetryPolicy policy = row.options().retry();
        boolean retries = retriable && row.failures() < policy.maxTries();
        row.retryTime =
                row.retryTime.plusNanos(port.nanos() - row.readyNanos).plus(policy.backoffAfter(row.failures()));
        if (retries && !mustRecordRetry(row)) {
            row.state = TaskRow.State.BACKING_OFF;
            port.retryLater(row, policy.backoffAfter(row.failures()).toMillis());
            return;
        }
        LocalTask local = Objects.requireNonNull(row.local);
        graph.removeRow(local);
        inputs.done(graph, row);
        if (row.isImpure()) {
            inputs.askAgain(graph, local);
        }
        graph.tidy(local);
        ToSupervisor.Failed failed = new ToSupervisor.Failed(row.task, row.attempt, row.tries, failure);
        port.toSupervisor(graph.id, retries ? new ToSupervisor.RetryWanted(failed) : failed);
        graph.markDirty();
    }

    /** The only worker may retry by itself, since nobody can tell whether a pure task without calls was tried once more, or after a shorter pause. */
    private static boolean mustRecordRetry(TaskRow row) {
        return row.isImpure()
                || row.hasCalled
                || row.graph.reportsRetries
                || row.retryTime.compareTo(row.failures() > row.tries ? BETWEEN_RECORDS : UNTIL_FIRST_RECORD) >= 0;
    }

    /**
     * A started body has ended.
     *
     * @param present the graph of that name that is open now
     * @return whether its row still counts; if not, what the body may have left in the store goes
     */
    boolean ended(TaskRow row, @Nullable WorkerGraph present) {
        slots.free(row);
        slots.permits().left(row);
        if (!row.gone) {
            return true;
        }
        if (present == null) {
            port.release(row.graph.id, new int[] {row.task});
        } else if (present == row.graph) {
            endedInVain(present, row);
        }
        return false;
    }

    private void endedInVain(WorkerGraph graph, TaskRow row) {
        graph.markDirty();
        LocalTask local = graph.find(row.task);
        if (local != null && row.isImpure()) {
            inputs.stopped(graph, local);
        } else if (local == null || (!local.held && !mayBeStoring(local))) {
            port.release(graph.id, new int[] {row.task});
        }
    }

    /** Whether a later attempt, or a fetch for it, may have put the result into the store. One that waits has not, and may never run. */
    private static boolean mayBeStoring(LocalTask local) {
        TaskRow later = local.row;
        return later != null
                && (local.fetching || later.state == TaskRow.State.STARTED || later.state == TaskRow.State.BUNDLED);
    }

    void recorded(WorkerGraph graph, int[] tasks) {
        for (int task : tasks) {
            LocalTask local = graph.find(task);
            if (local == null) {
                continue;
            }
            unrecorded.forget(local);
            if (local.held && local.unpublished) {
                local.unpublished = false;
                publish(graph, local);
            }
            graph.tidy(local);
        }
    }
}

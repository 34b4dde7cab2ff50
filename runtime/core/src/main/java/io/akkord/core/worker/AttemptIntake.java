package io.akkord.core.worker;

import io.akkord.core.message.ToSupervisor;
import io.akkord.core.message.ToWorker;
import io.akkord.core.worker.dataflow.InputFlow;
import io.akkord.core.worker.dataflow.RowInputs;
import io.akkord.core.worker.slots.Slots;
import io.akkord.core.worker.slots.UnrecordedCompletions;
import io.akkord.core.worker.state.LocalTask;
import io.akkord.core.worker.state.TaskRow;
import io.akkord.core.worker.state.WorkerGraph;
import io.akkord.core.worker.state.WorkerPort;
import java.util.List;
import java.util.Objects;

/** How attempts of tasks come to this worker and are taken from it. */
final class AttemptIntake {

    private final WorkerPort port;
    private final InputFlow inputs;
    private final Slots slots;
    private final UnrecordedCompletions unrecorded;

    AttemptIntake(WorkerPort port, InputFlow inputs, Slots slots, UnrecordedCompletions unrecorded) {
        this.port = port;
        this.inputs = inputs;
        this.slots = slots;
        this.unrecorded = unrecorded;
    }

    void dispatched(WorkerGraph graph, ToWorker.Dispatch dispatch) {
        graph.code.refused(dispatch).ifPresent(refused -> port.toSupervisor(graph.id, refused));
        graph.mayLeave = false;
        DispatchReader.forEachRow(graph, dispatch, (row, read) -> accept(graph, row, read));
    }

    private void accept(WorkerGraph graph, TaskRow row, RowInputs read) {
        LocalTask local = graph.of(row.task);
        if (row.isImpure() && local.isFromElsewhere()) {
            port.toSupervisor(graph.id, new ToSupervisor.Refused(new int[] {row.task}, new int[] {row.attempt}));
            return;
        }
        if (local.row != null || local.unrecorded != null) {
            cancel(graph, local);
        } else if (local.held && !local.copy) {
            inputs.release(graph, local);
        }
        if (graph.code.isChanged(row.operation)) {
            graph.tidy(local);
            return;
        }
        graph.accept(local, row);
        inputs.await(graph, row, read);
        if (local.stopping != null) {
            row.missing++;
        }
        if (row.missing == 0) {
            slots.becomeReady(row);
        }
    }

    void cancelled(WorkerGraph graph, int[] tasks) {
        for (int task : tasks) {
            LocalTask local = graph.find(task);
            if (local != null) {
                cancel(graph, local);
                graph.tidy(local);
            }
        }
    }

    private void cancel(WorkerGraph graph, LocalTask local) {
        TaskRow row = graph.removeRow(local);
        if (row != null) {
            if (row.state == TaskRow.State.STARTED) {
                stop(local, row);
            } else if (row.isImpure()) {
                inputs.askAgain(graph, local);
            }
            row.state = TaskRow.State.WAITING;
            inputs.done(graph, row);
        }
        unrecorded.forget(local);
        if (local.held && !local.copy) {
            inputs.release(graph, local);
        }
    }

    /** Until the body of an impure task has ended it may still put its result into the store, where no other may be. */
    private void stop(LocalTask local, TaskRow row) {
        if (row.isImpure()) {
            local.stopping = row;
        }
        port.stop(row);
    }

    /** The graph leaves this worker. */
    void closed(WorkerGraph graph) {
        slots.forget(graph);
        List<LocalTask> open = graph.all(each -> each.row != null || each.unrecorded != null);
        for (LocalTask local : open) {
            if (local.row != null) {
                cancel(graph, local);
            }
        }
        for (LocalTask local : open) {
            if (local.unrecorded != null) {
                unrecorded.forget(local);
            }
        }
    }

    /** The pause before another try is over. */
    void retry(TaskRow row) {
        if (!row.gone && row.state == TaskRow.State.BACKING_OFF) {
            row.isHeldBack = false;
            slots.becomeReady(row);
        }
    }

    /** The timers of all pauses are gone: what paused goes on at once. */
    void retryAll(WorkerGraph graph) {
        for (LocalTask local : graph.withRows()) {
            retry(Objects.requireNonNull(local.row));
        }
    }
}

package io.akkord.core.worker.dataflow;

import io.akkord.core.message.ToWorker;
import io.akkord.core.worker.state.BodyWait;
import io.akkord.core.worker.state.LocalTask;
import io.akkord.core.worker.state.TaskRow;
import io.akkord.core.worker.state.WorkerGraph;
import io.akkord.core.worker.state.WorkerPort;
import java.util.Objects;

/**
 * Bodies that wait for what they have called for. Such a row misses first the supervisor's answer, then the result that this names, and
 * is ready again when that is here.
 */
public final class WaitingBodies {

    private final WorkerPort port;
    private final InputFlow inputs;

    public WaitingBodies(WorkerPort port, InputFlow inputs) {
        this.port = port;
        this.inputs = inputs;
    }

    /** The body of a row has left its slot. */
    public void begin(TaskRow row, BodyWait wait) {
        row.state = TaskRow.State.WAITING;
        row.waited = wait;
        row.graph.hasCalls = true;
        row.hasCalled = true;
        awaitSupervisor(row);
        call(row.graph, wait);
    }

    private void awaitSupervisor(TaskRow row) {
        row.missing++;
        inputs.dropAnswer(row);
    }

    private void call(WorkerGraph graph, BodyWait wait) {
        port.toSupervisor(graph.id, wait.question);
        graph.markDirty();
    }

    public void answered(WorkerGraph graph, ToWorker.Answer answer) {
        LocalTask local = graph.find(answer.call().task());
        TaskRow row = local == null ? null : local.row;
        BodyWait wait = row == null ? null : row.waited;
        if (row == null || wait == null || !wait.call.equals(answer.call())) {
            return;
        }
        if (missesResult(row)) {
            awaitSupervisor(row);
        } else if (wait.answer != null) {
            return;
        }
        wait.answer = answer;
        if (answer.failure().isEmpty()) {
            inputs.awaitAnswer(row, answer.result(), answer.source());
        }
        inputs.inputCame(row);
    }

    private static boolean missesResult(TaskRow row) {
        LocalTask result = row.answer();
        return result != null && result.isAwaitedBy(row);
    }

    /**
     * Calls again where a result has not come: it may be damaged, and the supervisor tells only those who ask of what became of it.
     *
     * @param unansweredToo for a new link, whose other end does not know who waits
     */
    public void callAgain(WorkerGraph graph, boolean unansweredToo) {
        if (!graph.hasCalls) {
            return;
        }
        for (LocalTask local : graph.withRows()) {
            TaskRow row = Objects.requireNonNull(local.row);
            BodyWait wait = row.waited;
            if (wait != null && (missesResult(row) || (unansweredToo && wait.answer == null))) {
                call(graph, wait);
            }
        }
    }
}

package io.akkord.core.worker.slots;

import io.akkord.core.message.Completions;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.worker.state.LocalTask;
import io.akkord.core.worker.state.Outcome;
import io.akkord.core.worker.state.WorkerGraph;
import io.akkord.core.worker.state.WorkerPort;
import java.util.Objects;

/**
 * Completions that the journals do not hold as far as is known: they are reported, said again on a new link, and too many
 * of them keep the worker from starting anything new.
 */
public final class UnrecordedCompletions {

    private final WorkerSettings settings;
    private final WorkerPort port;
    private boolean gathered;
    private int count;
    private long bytes;

    public UnrecordedCompletions(WorkerSettings settings, WorkerPort port) {
        this.settings = settings;
        this.port = port;
    }

    public void add(WorkerGraph graph, LocalTask local, int attempt, Outcome outcome) {
        local.unrecorded = outcome;
        local.unrecordedAttempt = attempt;
        count++;
        bytes += outcome.inline().length;
        graph.outbox.add(local.task, attempt, outcome);
        graph.markDirty();
        gathered = true;
    }

    /** Whether there are new ones since {@link #reporting} was called last. */
    public boolean hasGathered() {
        return gathered;
    }

    /** What has gathered is about to be reported. */
    public void reporting() {
        gathered = false;
    }

    /** It is recorded, or not wanted any more. */
    public void forget(LocalTask local) {
        Outcome outcome = local.unrecorded;
        if (outcome != null) {
            local.unrecorded = null;
            count--;
            bytes -= outcome.inline().length;
        }
    }

    /** A new link: what the old one may have lost is said again. */
    public void sayAgain(WorkerGraph graph) {
        graph.outbox.clear();
        for (LocalTask local : graph.all(each -> each.unrecorded != null)) {
            graph.outbox.add(local.task, local.unrecordedAttempt, Objects.requireNonNull(local.unrecorded));
        }
        report(graph);
    }

    /** Reports what gathered, if that is due and would go out at once. */
    public void flush(WorkerGraph graph) {
        if (!graph.reportDue) {
            return;
        }
        if (port.hasRoomToSupervisor(graph.id)) {
            report(graph);
        } else {
            graph.markDirty();
        }
    }

    /** Reports what gathered, now. */
    public void report(WorkerGraph graph) {
        graph.reportDue = false;
        for (Completions frame : graph.outbox.drain()) {
            port.toSupervisor(graph.id, new ToSupervisor.Completed(frame));
        }
    }

    /**
     * Too much waits for the journal to start anything new. Repeated attempts go on: what waits may wait for them, since
     * the journal takes no completion before those of its inputs.
     */
    boolean isAtLimit() {
        return count >= settings.unrecordedLimit() || bytes >= settings.unrecordedBytes();
    }

    public int count() {
        return count;
    }
}

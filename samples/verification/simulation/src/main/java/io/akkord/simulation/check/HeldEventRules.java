package io.akkord.simulation.check;

import static io.akkord.simulation.check.Checks.require;

import io.akkord.core.replay.Markers;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.worker.state.TaskRow;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;

/** The events that a single process has acted on and not yet committed. It checks that only pure tasks see them. */
public final class HeldEventRules {

    private final Tasks tasks;
    private final Oracle oracle;
    private final JournalRules journal;
    private final List<GraphEvent> events = new ArrayList<>();

    /** The tasks whose completions are held. */
    private final BitSet completed = new BitSet();

    /** The tasks whose results could be different after a crash, as they are impure and held or have read such a result. */
    private final BitSet speculative = new BitSet();

    private List<GraphEvent> left = List.of();

    public HeldEventRules(Tasks tasks, Oracle oracle, JournalRules journal) {
        this.tasks = tasks;
        this.oracle = oracle;
        this.journal = journal;
    }

    public List<GraphEvent> events() {
        return List.copyOf(events);
    }

    /** A supervisor stops. What it leaves is void if the journal has it, although that was never confirmed. */
    public void leave(List<GraphEvent> unconfirmed) {
        left = events.isEmpty() ? List.of() : unconfirmed;
    }

    /** Returns the events that the next supervisor inherits. */
    public List<GraphEvent> left() {
        return left;
    }

    public boolean hasCompletion(int task) {
        return completed.get(task);
    }

    public void add(GraphEvent event) {
        events.add(event);
        if (event instanceof GraphEvent.TasksCompleted batch) {
            for (int row = 0; row < batch.completions().count(); row++) {
                complete(batch.completions().tasks()[row], batch.completions().digests()[row]);
            }
        }
    }

    private void complete(int task, int digest) {
        completed.set(task);
        if (tasks.kind(task).isImpure()) {
            speculative.set(task);
            if (tasks.isPredictable()) {
                oracle.impureRecorded(task, digest);
            }
        }
    }

    /** A body begins, or continues after a call, with these results. */
    public void begins(TaskRow row, int[] read) {
        if (events.isEmpty() || row.isGone()) {
            return;
        }
        int task = row.task();
        if (Arrays.stream(read).anyMatch(speculative::get)) {
            speculative.set(task);
        }
        boolean isAnswered = row.waited != null && Arrays.stream(read).anyMatch(completed::get);
        boolean seesHeld = isAnswered || speculative.get(task) || row.attempt() > journal.attempt(task);
        boolean acts = row.waited != null
                && Arrays.stream(read).mapToObj(tasks::operation).anyMatch(Markers::isAction);
        require(
                Invariant.HELD_IS_UNSEEN,
                !seesHeld || !(acts || tasks.kind(task).isImpure()),
                () -> "task " + task + " is seen outside, and depends on events that are not committed");
    }

    public void answersClient() {
        require(Invariant.HELD_IS_UNSEEN, events.isEmpty(), () -> "a client is answered while events are held");
    }

    /** The worker relies on the held events, so the next commit of its process must begin with them. */
    public void committed(List<GraphEvent> commit) {
        require(
                Invariant.RECORDED_ONCE,
                Collections.indexOfSubList(commit, events) == 0,
                () -> "a commit leaves out events that the worker has acted on");
        clear();
    }

    private void clear() {
        events.clear();
        left = List.of();
        completed.clear();
        speculative.clear();
    }

    /** The process has ended, with its supervisor. */
    public void lost() {

        oracle.keepOnly(journal::isRecorded);
        clear();
    }
}

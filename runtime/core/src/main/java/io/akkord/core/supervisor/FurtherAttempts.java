package io.akkord.core.supervisor;

import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.core.supervisor.state.TaskTable;
import java.util.function.IntPredicate;
import java.util.function.Supplier;

/** Decides when a task that was dispatched before may go again, whether it needs a grant for that, and which reason is recorded. */
final class FurtherAttempts {

    private final GraphView state;
    private final TaskReports reports;
    private final BrokenLinks links;
    private final Balancer balancer;
    private final Supplier<DispatchPolicy> policy;
    private IntPredicate paused = task -> false;

    FurtherAttempts(
            GraphView state,
            TaskReports reports,
            BrokenLinks links,
            Balancer balancer,
            Supplier<DispatchPolicy> policy) {
        this.state = state;
        this.reports = reports;
        this.links = links;
        this.balancer = balancer;
        this.policy = policy;
    }

    void pauseWhile(IntPredicate condition) {
        paused = condition;
    }

    /** Whether the task is neither in a pause between tries nor complete and waiting to be recorded. */
    boolean isDue(int task) {
        return !paused.test(task) && !reports.holds(task);
    }

    /** A result that is computed again needs no grant, because the tasks that wait for it may hold all slots. */
    private boolean needsGrant(int task) {
        return !state.tasks().isFinal(task) && !policy.get().ledger.isStep(task) && !links.concerns(task);
    }

    /** A body that has made calls would be replayed, and a task with limits would lose its permits, so these leave only for a free slot. */
    boolean mayBeRecalled(int task) {
        return needsGrant(task)
                && state.graph().options(task).limits().isEmpty()
                && (state.calls().isEmpty()
                        || state.calls().computedBy(task).findAny().isEmpty());
    }

    boolean mayBeDeferred(int task) {
        return isDue(task) && needsGrant(task);
    }

    /** Returns a deferred task to the queue if something has happened to it meanwhile. */
    boolean requeues(int task) {
        if (state.tasks().attempt(task) == 0 || mayBeDeferred(task)) {
            return false;
        }
        policy.get().order.undefer(task);
        policy.get().queued.add(task);
        return true;
    }

    byte reasonInOrder(int task) {
        return state.tasks().attempt(task) == 0 ? GraphEvent.TasksDispatched.REASON_FIRST : reason(task);
    }

    byte reason(int task) {
        if (balancer.isMoving(task) && !state.tasks().isRecorded(task)) {
            return GraphEvent.TasksDispatched.REASON_MOVED;
        }
        if (state.retries().failures(task) > 0) {
            return GraphEvent.TasksDispatched.REASON_RETRY;
        }
        if (state.tasks().isRecorded(task)) {
            return GraphEvent.TasksDispatched.REASON_LINEAGE;
        }
        return state.tasks().has(task, TaskTable.RETRACTED)
                ? GraphEvent.TasksDispatched.REASON_STOLEN
                : GraphEvent.TasksDispatched.REASON_LOST;
    }
}

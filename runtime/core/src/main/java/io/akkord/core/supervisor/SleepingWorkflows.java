package io.akkord.core.supervisor;

import io.akkord.core.graph.growth.CallTable;
import io.akkord.core.message.ToWorker;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.core.supervisor.state.TaskTable;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Unloads the declared workflows that have waited for a while, and keeps them from being replayed until they have something to do. That a
 * workflow sleeps is not recorded: it follows from its last call, which is still open.
 */
final class SleepingWorkflows {

    /** A workflow that gets its signals in quick succession is not replayed for each. */
    private static final long LOADED_NANOS = 5_000_000_000L;

    private record Wait(int call, long sinceNanos) {}

    private final GraphView state;
    private final Recorder recorder;
    private final CallOutcomes outcomes;

    /** The loaded workflows that have asked for an answer, by task. */
    private final Map<Integer, Wait> waits = new LinkedHashMap<>();

    SleepingWorkflows(GraphView state, Recorder recorder, CallOutcomes outcomes) {
        this.state = state;
        this.recorder = recorder;
        this.outcomes = outcomes;
    }

    void waits(int task, int call, long nowNanos) {
        Wait before = waits.get(task);
        if (state.graph().operation(task).isWorkflow() && (before == null || before.call() != call)) {
            waits.remove(task);
            waits.put(task, new Wait(call, nowNanos));
        }
    }

    /** Whether a task is a declared workflow whose replay would only wait again. */
    boolean isAsleep(int task) {
        if (!state.graph().operation(task).isWorkflow() || state.tasks().isRecorded(task)) {
            return false;
        }
        CallTable calls = state.calls();
        int last = calls.lastBy(task);
        int awaited = calls.awaitedLastBy(task);
        return last != CallTable.NONE
                && (awaited != last || !calls.isSubmission(last))
                && !state.cleanUps().isUntold(task)
                && outcomes.isOpen(awaited);
    }

    void unload(long nowNanos) {
        for (Iterator<Map.Entry<Integer, Wait>> each = waits.entrySet().iterator(); each.hasNext(); ) {
            Map.Entry<Integer, Wait> wait = each.next();
            if (nowNanos - wait.getValue().sinceNanos() < LOADED_NANOS) {
                return;
            }
            each.remove();
            unload(wait.getKey(), wait.getValue().call());
        }
    }

    private void unload(int task, int call) {
        int worker = state.tasks().worker(task);
        WorkerSession session = state.tasks().has(task, TaskTable.DISPATCHED)
                ? recorder.sessions().get(worker)
                : null;
        if (session != null
                && session.adopted
                && session.waitsFor.getOrDefault(task, CallTable.NONE) == call
                && state.calls().awaitedLastBy(task) == call
                && isAsleep(task)
                && !holdsPermit(task)) {
            session.waitsFor.remove(task);
            recorder.record(new GraphEvent.TasksRetracted(worker, new int[] {task}));
            recorder.drop(worker, new ToWorker.Cancel(new int[] {task}));
        }
    }

    /** A workflow that is unloaded would let another task into its concurrency limit. */
    private boolean holdsPermit(int task) {
        return state.graph().options(task).limits().stream()
                .anyMatch(limit -> limit.period().isZero());
    }
}

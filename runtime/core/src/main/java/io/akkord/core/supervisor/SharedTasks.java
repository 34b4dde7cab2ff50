package io.akkord.core.supervisor;

import io.akkord.api.internal.Awaited;
import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.growth.CallHeader;
import io.akkord.core.graph.growth.CallHeader.Reuse;
import io.akkord.core.graph.growth.CalledTasks;
import io.akkord.core.graph.growth.Growth;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.core.supervisor.state.TaskTable;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;

/**
 * Decides what it means that a body uses a {@code Task} object in a further call. The earlier task is reused if it was submitted, or if it
 * is an effect or has produced one. A timer is reused until it has fired. All other tasks run again, so that a loop may poll with one object.
 */
record SharedTasks(GraphView state, FutureChanges futures, Choices choices) {

    /**
     * Returns an encoded call without the reuses that do not hold.
     *
     * @throws IllegalArgumentException if an effect can be neither reused nor started
     */
    byte[] resolve(byte[] call) {
        CallHeader header = CallHeader.of(call);
        if (header.reuses().isEmpty()) {
            return call;
        }
        GraphSegment tasks = Growth.ofCall(call);
        Map<Integer, Reuse> reuses = new TreeMap<>();
        header.reuses().stream()
                .filter(reuse -> state.calledTasks().exists(reuse.earlier()))
                .forEach(reuse -> reuses.put(reuse.index(), reuse));
        CalledTasks.needed(tasks, index -> {
            reuses.computeIfPresent(index, (same, reuse) -> holds(reuse, tasks) ? reuse : null);
            return reuses.containsKey(index);
        });
        return header.withReuses(List.copyOf(reuses.values())).before(CallHeader.tasksOf(call));
    }

    private boolean holds(Reuse reuse, GraphSegment tasks) {
        int task = state.calledTasks().vertex(reuse.earlier());
        int result = state.calledTasks().result(reuse.earlier());
        boolean isEffect =
                tasks.optionsTable().get(tasks.options()[reuse.index()]).effect();
        boolean mayHaveActed = (isEffect && task >= 0 && state.mayHaveBegun(task))
                || state.calledTasks().hasProducedEffects(task);
        OptionalInt origin = FailureOrigin.of(state, result);
        boolean hasFailed = origin.isPresent() && state.halt(origin.getAsInt()) == TaskTable.FAILED;
        if (state.calledTasks().isSettled(task)
                || state.cleanUps().isInterrupted(task)
                || (!hasFailed && (origin.isPresent() || futures.isCleanedUp(result)))) {
            return refuseIf(mayHaveActed, task);
        }
        return mayHaveActed
                || state.calls().isSubmission(state.calledTasks().callOf(task))
                || (isEffect && !hasFailed && state.halt(result) == 0)
                || (!hasFailed && isPendingTimer(task));
    }

    private boolean refuseIf(boolean mayHaveActed, int task) {
        if (mayHaveActed) {
            throw new IllegalArgumentException(
                    "the task " + state.graph().key(task)
                            + " was used in an earlier call, where it was cancelled or undone after an effect had started, so it can"
                            + " neither go on nor run again; submit it before you race it, or create a new Task for a new effect");
        }
        return false;
    }

    private boolean isPendingTimer(int task) {
        return task >= 0
                && !state.tasks().isRecorded(task)
                && state.waits().awaits(task)
                && state.waits().awaited(task) instanceof Awaited.Delay;
    }

    /** Revives what a call that was just recorded reuses, and passes on the failures that are already known. */
    void want(int call) {
        List<Reuse> reuses = state.calls().header(call).reuses();
        for (Reuse reuse : reuses) {
            int result = state.calledTasks().result(reuse.earlier());
            if (isReadBy(call, result) && FailureOrigin.of(state, result).isEmpty()) {
                futures.want(result);
            }
        }
        if (!reuses.isEmpty()) {
            choices.extended();
        }
    }

    private boolean isReadBy(int call, int vertex) {
        return state.lateReaders(vertex).anyMatch(reader -> state.lateTasks().call(reader) == call);
    }
}

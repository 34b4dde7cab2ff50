package io.akkord.core.supervisor;

import io.akkord.api.GraphStatus;
import io.akkord.api.internal.EntityGraph;
import io.akkord.core.await.KeptAnswer;
import io.akkord.core.graph.growth.CallHeader;
import io.akkord.core.graph.growth.CallTable;
import io.akkord.core.graph.growth.NamedTask;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.core.supervisor.state.TaskFailures;
import io.akkord.core.supervisor.state.TaskTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;

/** Answers where results are, from the truth. */
final class ResultLookup {

    private static final int SHOWN_INPUTS = 20;

    private ResultLookup() {}

    /** A graph that is cleaning up gives no failure: its clients learn of the cancellation or failure when it has ended. */
    static TaskResult find(GraphView state, String key) {
        TaskResult result = lookUp(state, key);
        boolean isHalted = result instanceof TaskResult.Failed || result instanceof TaskResult.Cancelled;
        return isHalted && (state.cleanUps().cancellation().isPresent() || hasStoppedSagas(state))
                ? new TaskResult.Pending()
                : result;
    }

    /** Whether a graph that fails fast has stopped its other tasks so that sagas could undo their steps. */
    static boolean hasStoppedSagas(GraphView state) {
        return state.failures().first() != null
                && state.options().failFast()
                && state.cleanUps().interruptedTasks().anyMatch(state.calls()::hasSaga);
    }

    private static TaskResult lookUp(GraphView state, String key) {
        NamedTask found = state.find(key);
        if (found instanceof NamedTask.Known known) {
            if (followsFailedUndo(state, known.task())) {
                return failed(state);
            }
            return isContinued(state, known.task()) ? insteadOfNextRun(state) : of(state, known.task());
        }
        if (found instanceof NamedTask.Late late) {
            return halted(state, late.vertex()).orElseGet(TaskResult.Pending::new);
        }
        return EntityGraph.isAnswer(key) ? earlierAnswer(state, key) : new TaskResult.Unknown(key);
    }

    /** A workflow that catches the failure of its saga reports that all is undone, which is not true until the undo has been retried. */
    private static boolean followsFailedUndo(GraphView state, int task) {
        return state.failures().first() != null
                && state.tasks().isRecorded(task)
                && state.calls().of(task) == CallTable.NONE
                && state.tasks().has(task, TaskTable.OUTPUT)
                && state.calls()
                        .with(CallHeader.Role.UNDO)
                        .flatMap(state.calls()::tasks)
                        .anyMatch(undo -> state.hasThrown(undo) && state.failsGraph(undo));
    }

    /** A workflow that continues as a new run returns nothing itself. */
    private static boolean isContinued(GraphView state, int task) {
        return state.tasks().isRecorded(task)
                && state.continuation().stream()
                        .anyMatch(call -> state.calls().id(call).task() == task);
    }

    private static TaskResult insteadOfNextRun(GraphView state) {
        return state.outcome() == GraphStatus.State.FAILED && state.failures().first() != null
                ? failed(state)
                : new TaskResult.Pending();
    }

    /** A client asks for an answer only after its call was received. */
    private static TaskResult earlierAnswer(GraphView state, String key) {
        Long call = KeptAnswer.callOf(key).orElse(null);
        if (call == null || !state.inheritance().hasEarlierRuns()) {
            return new TaskResult.Pending();
        }
        KeptAnswer answer = state.inheritance().answers().get(call);
        if (answer == null) {
            return state.waits().hasReceived(call) ? new TaskResult.Pending() : new TaskResult.Forgotten();
        }
        if (answer.value().hasValue() && !state.isEnded()) {
            return answer.value().stored() == 0
                    ? new TaskResult.Kept(answer.value().inline())
                    : new TaskResult.InCheckpoint(answer.value().stored());
        }
        return answer.thrown()
                .<TaskResult>map(
                        it -> new TaskResult.Failed(it.task(), it.node(), it.attempt(), List.of(), it.failure()))
                .orElseGet(TaskResult.Forgotten::new);
    }

    static TaskResult of(GraphView state, int task) {
        TaskTable tasks = state.tasks();
        if (state.halt(task) != 0) {
            return halted(state, task).orElseThrow();
        }
        if (!tasks.isRecorded(task)) {
            return new TaskResult.Pending();
        }
        return switch (tasks.place(task)) {
            case TaskTable.PLACE_INLINE -> new TaskResult.InJournal(task, tasks.eventNumber(task));
            case TaskTable.PLACE_CHECKPOINT -> new TaskResult.InCheckpoint(task);
            case TaskTable.PLACE_HELD -> new TaskResult.AtWorker(task, tasks.worker(task));
            default ->
                tasks.has(task, TaskTable.QUEUED | TaskTable.DISPATCHED)
                        ? new TaskResult.Pending()
                        : new TaskResult.Released(task);
        };
    }

    /** The vertex that stands for a name; empty if there is none. */
    static OptionalInt vertex(GraphView state, String name) {
        NamedTask found = state.find(name);
        if (found instanceof NamedTask.Late late) {
            return OptionalInt.of(late.vertex());
        }
        return found instanceof NamedTask.Known known ? OptionalInt.of(known.task()) : OptionalInt.empty();
    }

    private static Optional<TaskResult> halted(GraphView state, int vertex) {
        OptionalInt found = FailureOrigin.of(state, vertex);
        if (found.isEmpty()) {
            return state.halt(vertex) == 0
                    ? Optional.empty()
                    : Optional.of(new TaskResult.Cancelled(shown(state, vertex)
                            + " was skipped, as no future needs it any more; submit it to run it"));
        }
        int origin = found.getAsInt();
        return Optional.of(
                state.halt(origin) == TaskTable.FAILED
                        ? failed(state, origin)
                        : new TaskResult.Cancelled(shown(state, origin) + " was cancelled"
                                + (origin == vertex ? "" : ", and " + shown(state, vertex) + " needs it")
                                + "; retry the future to run it"));
    }

    private static String shown(GraphView state, int vertex) {
        return vertex < 0
                ? "a task downstream of a flatMap"
                : "task " + state.graph().key(vertex);
    }

    /** The first failure of the graph. */
    static TaskResult.Failed failed(GraphView state) {
        return failed(state, state.failures().firstTask());
    }

    /** The failure of a task; the first of its call, or of the graph, if its own is not kept. */
    static TaskResult.Failed failed(GraphView state, int of) {
        TaskFailures.OfCall ofCall = state.failures().ofCall(state.calls().of(of));
        if (ofCall != null && !state.failures().isContained(of)) {
            return failed(state, ofCall.task(), ofCall.entry());
        }
        TaskFailures.Entry entry = state.failures().get(of);
        int task = entry == null ? state.failures().firstTask() : of;
        TaskFailures.Entry kept = entry == null
                ? new TaskFailures.Entry(
                        state.failures().firstAttempt(),
                        state.failures().firstNode(),
                        Objects.requireNonNull(state.failures().first()))
                : entry;
        return failed(state, task, kept);
    }

    private static TaskResult.Failed failed(GraphView state, int task, TaskFailures.Entry kept) {
        List<String> inputs = new ArrayList<>();
        for (int at = state.graph().inputStart(task);
                at < state.graph().inputEnd(task) && inputs.size() < SHOWN_INPUTS;
                at++) {
            inputs.add(state.graph().keyInFailure(state.graph().input(at)));
        }
        return new TaskResult.Failed(
                state.graph().keyInFailure(task), kept.node(), kept.attempt(), inputs, kept.failure());
    }
}

package io.akkord.core.supervisor;

import io.akkord.core.collection.IntList;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.graph.growth.CallHeader;
import io.akkord.core.graph.growth.CallTable;
import io.akkord.core.graph.growth.Decided;
import io.akkord.core.message.ToWorker;
import io.akkord.core.replay.CallEffects;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.core.supervisor.state.TaskTable;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Gives up tasks for good, and lets what has had effects clean up. A clean-up begins only when the effects and the clean-ups of the
 * part that it guards have ended, so that a release cannot overtake its reservation.
 */
final class CleanUps {

    /** An event stays below a megabyte. */
    private static final int MOST_IN_EVENT = 50_000;

    private final GraphView state;
    private final Recorder recorder;
    private final TaskReports reports;
    private final WaitGate waits;
    private final CallEffects effects;
    private final Quiescence quiescence;

    CleanUps(GraphView state, Recorder recorder, TaskReports reports, WaitGate waits) {
        this.state = state;
        this.recorder = recorder;
        this.reports = reports;
        this.waits = waits;
        this.effects = RecordedProgress.effects(state);
        this.quiescence = new Quiescence(state);
    }

    /**
     * Begins the cancellation of the whole graph, unless it has begun.
     *
     * @param cannotRun tasks that would not get to clean up
     * @return false if there is nothing to clean up, so that the graph can end at once
     */
    boolean cancelGraph(String reason, long wallMillis, IntPredicate cannotRun) {
        if (state.cleanUps().cancellation().isPresent()) {
            return true;
        }
        Skipping.GivenUp open =
                allOpen(task -> (!cannotRun.test(task) || state.calls().hasSaga(task)) && mayCleanUp(task));
        if (!areUnderWay()
                && open.bodies().length == 0
                && Arrays.stream(open.skipped()).noneMatch(this::isGuard)) {
            return false;
        }
        recorder.record(new GraphEvent.CancelRequested(reason, wallMillis));
        skip(open);
        return true;
    }

    /** Stops a graph that ends at its first failure, if it has sagas that must undo their steps first. */
    void stopForSagas() {
        if (state.failures().first() != null
                && state.options().failFast()
                && state.calls()
                        .with(CallHeader.Role.STEP)
                        .anyMatch(call -> isOpen(state.calls().id(call).task()))) {
            Skipping.GivenUp open = allOpen(state.calls()::hasSaga);
            bar(open.skipped());
            endRetries(open.effects());
            request(Arrays.stream(open.bodies()));
        }
    }

    /** Everything that has not ended and that no clean-up needs. */
    private Skipping.GivenUp allOpen(IntPredicate cleansUp) {
        Set<Integer> cleaning = closure(underWay());
        int[] open = IntStream.concat(
                        Arrays.stream(state.lateTasks().all()),
                        IntStream.range(0, state.tasks().count()))
                .filter(vertex -> isOpen(vertex) && !cleaning.contains(vertex))
                .toArray();
        IntPredicate isBody = vertex -> vertex >= 0 && cleansUp.test(vertex);
        return new Skipping.GivenUp(
                Arrays.stream(open).filter(isBody.negate()).toArray(),
                Arrays.stream(open).filter(isBody).toArray(),
                IntStream.range(0, state.tasks().count())
                        .filter(task -> isUnderWay(task) && !cleaning.contains(task))
                        .toArray());
    }

    private boolean isUnderWay(int task) {
        return !state.tasks().isFinal(task) && Skipping.isCommitted(state, task);
    }

    private boolean isOpen(int vertex) {
        return vertex < 0
                ? state.halt(vertex) == 0 && !state.lateTasks().isOutput(vertex)
                : !state.tasks().isFinal(vertex)
                        && !Skipping.isCommitted(state, vertex)
                        && !state.cleanUps().isInterrupted(vertex);
    }

    /** All that these still need. */
    private Set<Integer> closure(IntStream from) {
        Set<Integer> reached = new HashSet<>();
        IntList open = new IntList();
        from.forEach(open::add);
        while (!open.isEmpty()) {
            int vertex = open.removeLast();
            if ((vertex < 0 || !state.tasks().isFinal(vertex)) && reached.add(vertex)) {
                Quiescence.needs(state, vertex).forEach(open::add);
            }
        }
        return reached;
    }

    /** The clean-ups and the shielded calls that have begun and not ended. */
    private IntStream underWay() {
        return Stream.of(
                        state.lateTasks().cleanUps(),
                        state.cleanUps().interruptedTasks(),
                        state.calls().with(CallHeader.Role.SHIELDED).map(state::answerOf))
                .flatMapToInt(vertices -> vertices)
                .filter(vertex -> !Quiescence.hasEnded(state, vertex));
    }

    /** Whether the graph must not end yet. */
    boolean areUnderWay() {
        return !state.cleanUps().due().isEmpty() || underWay().findAny().isPresent();
    }

    /** Whether a task is a declared workflow or a body that has had effects, so that it is told of its cancellation and not just stopped. */
    boolean mayCleanUp(int task) {
        return !state.graph().options(task).effect()
                && state.calls().lastBy(task) != CallTable.NONE
                && (state.graph().operation(task).isWorkflow()
                        || state.calls()
                                .by(task)
                                .anyMatch(call ->
                                        state.calls().is(call, CallHeader.Role.SHIELDED) || effects.isBinding(call)));
    }

    private boolean isGuard(int vertex) {
        return state.lateTasks().choice(vertex).equals(Optional.of(OperationSpec.Kind.ON_CANCEL));
    }

    /** Gives up those of these vertices that nothing reads any more, with all that only they needed. */
    void dropUnread(int[] vertices) {
        skip(Skipping.from(state, vertices, false, this::mayCleanUp));
    }

    /** Gives up what is open of a call. */
    void dropCall(int call) {
        skip(Skipping.from(state, new int[] {state.answerOf(call)}, true, this::mayCleanUp));
    }

    private void skip(Skipping.GivenUp tasks) {
        bar(tasks.skipped());
        endRetries(tasks.effects());
        waits.returnSignalsOf(Arrays.stream(tasks.skipped()));
        request(IntStream.concat(Arrays.stream(tasks.skipped()).filter(this::isGuard), Arrays.stream(tasks.bodies())));
    }

    /** Makes the present try the last one, for those of these tasks that are effects under way. */
    void endRetries(int... tasks) {
        request(Arrays.stream(tasks)
                .filter(task -> task >= 0
                        && isUnderWay(task)
                        && !state.cleanUps().isUnwanted(task)
                        && state.graph().options(task).effect()));
    }

    /** Skips vertices, and nothing else. */
    void bar(int[] vertices) {
        recordInPieces(vertices, GraphEvent.TasksSkipped::new);
        if (vertices.length > 0) {
            reports.dropHalted();
        }
    }

    /** These vertices were cancelled just now. */
    void cancelled(IntStream vertices) {
        request(vertices.filter(this::isGuard));
    }

    void request(IntStream vertices) {
        recordInPieces(vertices.toArray(), GraphEvent.CleanUpsRequested::new);
    }

    private void recordInPieces(int[] vertices, Function<int[], GraphEvent> event) {
        for (int from = 0; from < vertices.length; from += MOST_IN_EVENT) {
            recorder.record(
                    event.apply(Arrays.copyOfRange(vertices, from, Math.min(vertices.length, from + MOST_IN_EVENT))));
        }
    }

    /**
     * Whether a vertex must never be resumed, because its clean-up or its undo was requested. A body may be resumed as long as nothing has come
     * of its cancellation.
     */
    boolean isCleanedUp(int vertex) {
        if (state.calledTasks().isSettled(vertex)) {
            return true;
        }
        return state.cleanUps().isInterrupted(vertex)
                ? hasActedOnCancellation(vertex)
                : state.cleanUps().due().contains(vertex)
                        || state.lateTasks().cleanUpOf(vertex).isPresent();
    }

    private boolean hasActedOnCancellation(int task) {
        OptionalInt told = state.calls()
                .by(task)
                .filter(state.cleanUps()::throwsCancellation)
                .min();
        return told.isPresent()
                && (state.tasks().isRecorded(task)
                        || effects.hasReturnedValue(told.getAsInt())
                        || state.calls().by(task).anyMatch(call -> call > told.getAsInt() && effects.isBinding(call)));
    }

    /** Begins the clean-ups that need not wait any more. */
    void advance() {
        for (int vertex : List.copyOf(state.cleanUps().due())) {
            if (quiescence.isQuiet(vertex, state.inputs(vertex))) {
                recorder.record(new GraphEvent.ChoiceMade(Decided.cleaningUp(vertex)));
            }
        }
    }

    IntStream blockingEffects() {
        return quiescence.blockingEffects();
    }

    /** Tells the workers which of their effects were cancelled, so that these can stop early. */
    void tellUnwanted() {
        for (int task : state.cleanUps().unwantedEffects()) {
            WorkerSession session = state.tasks().has(task, TaskTable.DISPATCHED)
                    ? recorder.sessions().get(state.tasks().worker(task))
                    : null;
            int attempt = state.tasks().attempt(task);
            if (session != null
                    && session.adopted
                    && !Objects.equals(session.toldUnwanted.put(task, attempt), attempt)) {
                recorder.send(session.worker, new ToWorker.Unwanted(task));
            }
        }
    }
}

package io.akkord.core.supervisor.futures;

import io.akkord.api.internal.ClusterFeature;
import io.akkord.core.collection.IntList;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.graph.growth.CallTable;
import io.akkord.core.graph.growth.Decided;
import io.akkord.core.replay.CallEffects;
import io.akkord.core.supervisor.decision.RecordedProgress;
import io.akkord.core.supervisor.decision.Recorder;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.core.supervisor.status.FailureOrigin;
import io.akkord.core.supervisor.waits.WaitGate;
import io.akkord.core.supervisor.workers.TaskReports;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Gives up tasks for good, and lets what has had effects clean up. A clean-up begins only when the effects and the clean-ups of the
 * part that it guards have ended, so that a release cannot overtake its reservation.
 */
public final class CleanUps {

    /** An event stays below a megabyte. */
    private static final int MOST_IN_EVENT = 50_000;

    private final GraphView state;
    private final Recorder recorder;
    private final TaskReports reports;
    private final WaitGate waits;
    private final CallEffects effects;

    public CleanUps(GraphView state, Recorder recorder, TaskReports reports, WaitGate waits) {
        this.state = state;
        this.recorder = recorder;
        this.reports = reports;
        this.waits = waits;
        this.effects = RecordedProgress.effects(state);
    }

    /**
     * Begins the cancellation of the whole graph, unless it has begun.
     *
     * @param cannotRun tasks that would not get to clean up
     * @return false if there is nothing to clean up, so that the graph can end at once
     */
    public boolean cancelGraph(String reason, long wallMillis, IntPredicate cannotRun) {
        if (state.cleanUps().cancellation().isPresent()) {
            return true;
        }
        Set<Integer> cleaning = closure(underWay());
        int[] open = IntStream.concat(
                        Arrays.stream(state.lateTasks().all()),
                        IntStream.range(0, state.tasks().count()))
                .filter(vertex -> isOpen(vertex) && !cleaning.contains(vertex))
                .toArray();
        IntPredicate isBody = vertex -> vertex >= 0 && !cannotRun.test(vertex) && mayCleanUp(vertex);
        if (!areUnderWay() && Arrays.stream(open).noneMatch(isBody.or(this::isGuard))) {
            return false;
        }
        recorder.record(new GraphEvent.CancelRequested(reason, wallMillis));
        skip(new Skipping.GivenUp(
                Arrays.stream(open).filter(isBody.negate()).toArray(),
                Arrays.stream(open).filter(isBody).toArray(),
                IntStream.range(0, state.tasks().count())
                        .filter(task -> isUnderWay(task) && !cleaning.contains(task))
                        .toArray()));
        return true;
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
                needs(vertex).forEach(open::add);
            }
        }
        return reached;
    }

    private IntStream needs(int vertex) {
        return IntStream.concat(
                state.inputs(vertex), state.calls().computedBy(vertex).map(state::answerOf));
    }

    /** The clean-ups that have begun and not ended. */
    private IntStream underWay() {
        return IntStream.concat(state.lateTasks().cleanUps(), state.cleanUps().interruptedTasks())
                .filter(vertex -> !hasEnded(vertex));
    }

    private boolean hasEnded(int vertex) {
        return vertex < 0
                ? state.halt(vertex) != 0 || FailureOrigin.of(state, vertex).isPresent()
                : state.tasks().isFinal(vertex);
    }

    /** Whether the graph must not end yet. */
    public boolean areUnderWay() {
        return !state.cleanUps().due().isEmpty() || underWay().findAny().isPresent();
    }

    /** Whether a task is a body that has had effects, so that it is told of its cancellation and not just stopped. */
    boolean mayCleanUp(int task) {
        return recorder.supports(ClusterFeature.CLEAN_UP)
                && !state.graph().options(task).effect()
                && state.calls().lastBy(task) != CallTable.NONE
                && state.calls().by(task).anyMatch(effects::isBinding);
    }

    private boolean isGuard(int vertex) {
        return state.lateTasks().choice(vertex).equals(Optional.of(OperationSpec.Kind.ON_CANCEL));
    }

    /** Gives up those of these vertices that nothing reads any more, with all that only they needed. */
    void dropUnread(int[] vertices) {
        skip(Skipping.from(state, vertices, false, this::mayCleanUp));
    }

    /** Gives up what is open of a call. */
    public void dropCall(int call) {
        skip(Skipping.from(state, new int[] {state.answerOf(call)}, true, this::mayCleanUp));
    }

    private void skip(Skipping.GivenUp tasks) {
        bar(tasks.skipped());
        endRetries(tasks.effects());
        waits.returnSignalsOf(Arrays.stream(tasks.skipped()));
        request(IntStream.concat(Arrays.stream(tasks.skipped()).filter(this::isGuard), Arrays.stream(tasks.bodies())));
    }

    /** Makes the present try the last one, for those of these tasks that are effects with tries to spare. */
    void endRetries(int... tasks) {
        if (recorder.supports(ClusterFeature.CLEAN_UP)) {
            request(Arrays.stream(tasks)
                    .filter(task -> task >= 0
                            && isUnderWay(task)
                            && !state.cleanUps().isUnwanted(task)
                            && state.graph().options(task).effect()
                            && state.graph().options(task).retry().maxTries() > 1));
        }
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
     * Whether a vertex must never be resumed, because its clean-up was requested. A body may be resumed as long as nothing has come
     * of its cancellation.
     */
    boolean isCleanedUp(int vertex) {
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
    public void advance() {
        for (int vertex : List.copyOf(state.cleanUps().due())) {
            if (isQuiet(state.inputs(vertex))) {
                recorder.record(new GraphEvent.ChoiceMade(Decided.cleaningUp(vertex)));
            }
        }
    }

    /** Whether no effect and no clean-up is under way in what has ended, or was given up, behind these vertices. */
    public boolean isQuiet(IntStream vertices) {
        Set<Integer> seen = new HashSet<>();
        IntList open = new IntList();
        vertices.forEach(open::add);
        while (!open.isEmpty()) {
            int vertex = open.removeLast();
            if (isBusy(vertex)) {
                return false;
            }
            if (state.halt(vertex) != 0 || (vertex >= 0 && state.tasks().isRecorded(vertex))) {
                IntStream.concat(needs(vertex), state.lateTasks().constituents(vertex))
                        .filter(seen::add)
                        .forEach(open::add);
            }
        }
        return true;
    }

    private boolean isBusy(int vertex) {
        if (vertex >= 0) {
            return !state.tasks().isFinal(vertex)
                    && (Skipping.isUnsettled(state, vertex) || state.cleanUps().isInterrupted(vertex));
        }
        return state.cleanUps().due().contains(vertex)
                || state.lateTasks().cleanUpOf(vertex).stream().anyMatch(cleanUp -> !hasEnded(cleanUp));
    }
}

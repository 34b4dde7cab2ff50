package io.akkord.core.supervisor;

import io.akkord.core.collection.IntList;
import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.TaskNames;
import io.akkord.core.replay.CallEffects;
import io.akkord.core.replay.CleanUpTable;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.core.supervisor.state.TaskTable;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Cancels and retries single tasks. Invariant: a future lacks its value only if it, or something that it needs, has failed or was
 * cancelled itself. So what was only skipped is revived as soon as a future needs it that nothing else holds up.
 */
public final class FutureChanges {

    private final GraphView state;
    private final Recorder recorder;
    private final TaskReports reports;
    private final WaitGate waits;

    private final CleanUps cleanUps;
    private final CallEffects effects;

    public FutureChanges(GraphView state, Recorder recorder, TaskReports reports, WaitGate waits, CleanUps cleanUps) {
        this.cleanUps = cleanUps;
        this.waits = waits;
        this.state = state;
        this.recorder = recorder;
        this.reports = reports;
        this.effects = RecordedProgress.effects(state);
    }

    /** Cancels the task of a name, unless it is too late for that. */
    public void cancel(String name) {
        vertex(name).forEach(this::cancel);
    }

    /** The same, by its vertex. */
    public void cancel(int vertex) {
        if (mayBeCancelled(vertex)) {
            cancel(vertex, Skipping.with(state, vertex, cleanUps::mayCleanUp));
        }
    }

    /** Cancels a vertex. If that is an effect under way, it is cancelled when that try has failed. */
    public void cancelForGood(int vertex) {
        cleanUps.endRetries(vertex);
        cancel(vertex);
    }

    /** Cancels the effects that were given up and whose last try has failed; gives them. */
    public int[] cancelUnwanted() {
        int[] unwanted = state.cleanUps().unwantedEffects();
        if (unwanted.length == 0) {
            return unwanted;
        }
        int[] effects = Arrays.stream(unwanted).filter(this::mayBeCancelled).toArray();
        Arrays.stream(effects).forEach(this::cancel);
        return effects;
    }

    /** As {@link #cancel(int)}, but without clean-up, because the task may be {@linkplain #resume resumed}. */
    public void suspend(int vertex) {
        if (mayBeCancelled(vertex)) {
            halt(vertex, Skipping.with(state, vertex, none -> false).skipped());
        }
    }

    private void cancel(int vertex, Skipping.GivenUp rest) {
        boolean wasOpen = state.halt(vertex) == 0;
        cleanUps.request(Arrays.stream(rest.bodies()));
        cleanUps.endRetries(rest.effects());
        halt(vertex, rest.skipped());
        cleanUps.cancelled(
                IntStream.concat(IntStream.of(vertex).filter(any -> wasOpen), Arrays.stream(rest.skipped())));
    }

    private void halt(int vertex, int[] skipped) {
        recorder.record(new GraphEvent.TaskCancelled(vertex, skipped));
        reports.dropHalted();
        waits.returnSignalsOf(IntStream.concat(IntStream.of(vertex), Arrays.stream(skipped)));
    }

    /** Revives what was cancelled of a call. */
    public void resume(int call) {
        want(state.answerOf(call));
    }

    /** Revives a vertex that nothing needed any more, with all that it needs. */
    public void want(int vertex) {
        revive(upstream(IntStream.of(vertex)));
    }

    /** Whether a vertex is halted or unwanted, and cannot be revived because something has cleaned up after it. */
    public boolean isCleanedUp(int vertex) {
        return upstream(IntStream.of(vertex)).stream().anyMatch(cleanUps::isCleanedUp);
    }

    /** Cancels what is open of a call that has failed. The fact names another task than its answer, which stays that failure. */
    public void cancelRest(int call) {
        if (state.isEnded()) {
            return;
        }
        Skipping.GivenUp rest = Skipping.restOf(state, call, cleanUps::mayCleanUp);
        cleanUps.endRetries(rest.effects());
        IntStream.concat(Arrays.stream(rest.skipped()), Arrays.stream(rest.bodies()))
                .filter(each -> each >= 0
                        && each != state.answerOf(call)
                        && state.calls().of(each) == call)
                .findFirst()
                .ifPresent(named -> cancel(named, rest.without(named)));
    }

    /** A wait that has its signal is as good as completed. */
    private boolean mayBeCancelled(int vertex) {
        return !state.isEnded()
                && (vertex < 0
                        || !(isRecorded(vertex)
                                || Skipping.isCommitted(state, vertex)
                                || state.cleanUps().isInterrupted(vertex)
                                || state.waits().holdsSignal(vertex)))
                && FailureOrigin.of(state, vertex).stream()
                        .allMatch(origin -> origin != vertex && state.halt(origin) == TaskTable.CANCELLED);
    }

    /** Revives all that holds up the task of a name, and the futures that lacked nothing else; the refusal, if it is too late. */
    public Optional<String> retry(String name) {
        if (state.isSealed() || state.isEnded()) {
            return Optional.of("the graph " + (state.isSealed() ? "is sealed" : "has ended")
                    + " and cannot run tasks again; submit the task to a new graph");
        }
        Set<Integer> obstacles = upstream(vertex(name));
        if (obstacles.stream().anyMatch(cleanUps::isCleanedUp)) {
            return Optional.of(CleanUpTable.CLEANED_UP);
        }
        if (revive(obstacles)) {
            Readers readers = new Readers(state);
            Set<Integer> behind = reach(stream(obstacles).flatMap(readers::of), readers::of);
            reviveSkipped(
                    stream(behind)
                            .filter(each -> readers.isRequested(each) || isRecorded(each))
                            .toArray(),
                    readers);
        }
        return Optional.empty();
    }

    /**
     * Resumes a graph that has failed, with all that its failures have held up; the refusal, if it cannot be resumed.
     *
     * @param resumption records that the graph runs again
     */
    public Optional<String> retryGraph(Runnable resumption) {
        return ifResumable(obstacles -> {
            resumption.run();
            revive(obstacles);
        });
    }

    /** Why a graph that has failed cannot be resumed; empty if it can. */
    public Optional<String> whyNotResumable() {
        return ifResumable(obstacles -> {});
    }

    /** Skips vertices for good, without any clean-up. */
    public void discard(int[] vertices) {
        cleanUps.bar(vertices);
    }

    private Optional<String> ifResumable(Consumer<Set<Integer>> resumption) {
        Readers readers = new Readers(state);
        int[] origins = IntStream.range(0, state.tasks().count())
                .filter(task -> state.hasThrown(task) && state.failsGraph(task))
                .toArray();
        if (origins.length == 0) {
            return Optional.of("no task of the graph has failed, so there is nothing to retry: " + state.message());
        }
        IntStream wanted = stream(reach(Arrays.stream(origins), readers::of))
                .filter(each -> readers.isRequested(each) || isRecorded(each));
        Set<Integer> obstacles = upstream(IntStream.concat(Arrays.stream(origins), wanted));
        if (ResultLookup.hasStoppedSagas(state) || obstacles.stream().anyMatch(cleanUps::isCleanedUp)) {

            return Optional.of(CleanUpTable.CLEANED_UP);
        }
        resumption.accept(obstacles);
        return Optional.empty();
    }

    /** A result that could not be made again may be needed at any time, by lineage. */
    private boolean isRecorded(int vertex) {
        return vertex >= 0 && state.tasks().isRecorded(vertex);
    }

    /** For those of the wanted that nothing holds up; in three passes, however much they share. */
    private void reviveSkipped(int[] wanted, Readers readers) {
        IntStream origins = stream(upstream(Arrays.stream(wanted)))
                .filter(each -> FailureOrigin.is(state, each) || cleanUps.isCleanedUp(each));
        Set<Integer> heldUp = reach(origins, readers::of);
        revive(upstream(Arrays.stream(wanted).filter(each -> !heldUp.contains(each))));
    }

    /** The graph was extended: the new futures may need what was skipped. */
    public void extended() {
        if (!state.hasHalted()) {
            return;
        }
        List<GraphSegment> sent = state.submission().segments();
        for (int output : sent.getLast().outputs()) {
            revive(upstream(vertex(TaskNames.ofNumber(output))
                    .filter(each -> FailureOrigin.of(state, each).isEmpty())));
        }
    }

    /** Whether any of them was halted. */
    private boolean revive(Set<Integer> vertices) {
        int[] halted = stream(vertices).filter(this::isHeldUp).toArray();
        if (Arrays.stream(halted).anyMatch(cleanUps::isCleanedUp)) {
            return false;
        }
        if (halted.length > 0) {
            Arrays.stream(halted).filter(state.cleanUps()::isInterrupted).forEach(this::stopAttempts);
            reports.dropHalted();
            recorder.record(new GraphEvent.TasksRevived(halted));
            Arrays.stream(halted)
                    .filter(each -> each >= 0 && waits.guards(each))
                    .forEach(waits::revived);
        }
        return halted.length > 0;
    }

    /** Whether a vertex is halted, or may be once it has cleaned up or its try has ended. */
    private boolean isHeldUp(int vertex) {
        return state.halt(vertex) != 0
                || state.cleanUps().isUnwanted(vertex)
                || (state.cleanUps().isInterrupted(vertex) && !isRecorded(vertex));
    }

    /** Stops the running attempt of a task, and its copy. */
    public void stopAttempts(int task) {
        IntStream.of(state.copies().workerOf(task), state.tasks().worker(task))
                .filter(worker -> worker != TaskTable.NO_WORKER && state.tasks().has(task, TaskTable.DISPATCHED))
                .forEach(worker -> reports.stop(task, worker));
    }

    private Set<Integer> upstream(IntStream from) {
        return reach(from, each -> IntStream.concat(state.inputs(each), answers(each)));
    }

    /**
     * A call that has failed runs again only if its caller has failed too, has never given a value that rests on it, and has not
     * answered the failure with an effect, such as a compensation. One that is suspended waits for a try that asks for it.
     */
    private IntStream answers(int caller) {
        boolean anew = state.halt(caller) == TaskTable.FAILED
                && !isRecorded(caller)
                && !state.cleanUps().isInterrupted(caller);
        int lastBinding = anew
                ? Math.max(
                        state.calls().lastResetOf(caller),
                        state.calls()
                                .by(caller)
                                .filter(effects::isBinding)
                                .max()
                                .orElse(0))
                : Integer.MAX_VALUE;
        return state.calls()
                .by(caller)
                .filter(call -> !state.marks().isSuspended(call) && !effects.hasReturnedValue(call))
                .filter(call -> !state.calledTasks().isSettled(state.answerOf(call)))
                .filter(call -> call >= lastBinding
                        || FailureOrigin.of(state, state.answerOf(call)).isEmpty())
                .map(state::answerOf);
    }

    /** All that is halted or late, and reached through such, in ascending order. */
    private Set<Integer> reach(IntStream from, IntFunction<IntStream> neighbours) {
        Set<Integer> reached = new TreeSet<>();
        IntList open = new IntList();
        from.forEach(open::add);
        while (!open.isEmpty()) {
            int vertex = open.removeLast();
            if ((vertex < 0 || isHeldUp(vertex)) && reached.add(vertex)) {
                neighbours.apply(vertex).forEach(open::add);
            }
        }
        return reached;
    }

    private IntStream vertex(String name) {
        return ResultLookup.vertex(state, name).stream();
    }

    private static IntStream stream(Set<Integer> vertices) {
        return vertices.stream().mapToInt(Integer::intValue);
    }
}

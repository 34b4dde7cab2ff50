package io.akkord.core.supervisor;

import io.akkord.core.graph.CallId;
import io.akkord.core.graph.growth.CallHeader;
import io.akkord.core.graph.growth.CallTable;
import io.akkord.core.message.CallFailure;
import io.akkord.core.message.ToWorker;
import io.akkord.core.replay.CallEffects;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.core.supervisor.state.TaskTable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;

/** Ends calls, and tells their outcomes to the bodies that wait. Who waits is not recorded: workers say it again on each new link. */
final class CallOutcomes {

    private final GraphView state;
    private final WorkerSessions sessions;
    private final Recorder recorder;
    private final Dispatcher dispatcher;
    private final FutureChanges futures;
    private final CleanUps cleanUps;
    private final WaitGate waits;
    private final CallEffects effects;
    private final Quiescence quiescence;

    CallOutcomes(
            GraphView state,
            WorkerSessions sessions,
            Recorder recorder,
            Dispatcher dispatcher,
            FutureChanges futures,
            CleanUps cleanUps,
            WaitGate waits) {
        this.cleanUps = cleanUps;
        this.state = state;
        this.sessions = sessions;
        this.recorder = recorder;
        this.dispatcher = dispatcher;
        this.futures = futures;
        this.waits = waits;
        this.effects = RecordedProgress.effects(state);
        this.quiescence = new Quiescence(state);
    }

    /** A body waits for a call, and is answered as soon as that has ended. */
    void await(WorkerSession session, int call) {
        int task = state.calls().id(call).task();
        session.waitsFor.put(task, call);
        dispatcher.setWaiting(task, session.worker, true);
        answer(call);
    }

    boolean isOpen(int call) {
        return outcome(call).isEmpty();
    }

    /** Cancels what is open of a call. */
    void cancel(int call) {
        if (isOpen(call)) {
            futures.cancelForGood(state.answerOf(call));
        } else if (hasFailed(call)) {
            futures.cancelRest(call);
        }
    }

    /** A call that an operator has abandoned is suspended although it has had effects. It cleans up when no try can ask for it any more. */
    private boolean mustCleanUpLate(int call) {
        int caller = state.calls().id(call).task();
        return state.marks().isSuspended(call)
                && (state.tasks().isRecorded(caller) || state.hasThrown(caller))
                && effects.isBinding(call);
    }

    /** The body goes on without the value of a call, so the signals that the call has not delivered are there for others. */
    void giveUp(int call) {
        if (mustCleanUpLate(call)) {
            resume(call);
        }
        cancel(call);
        if (hasFailed(call) || state.halt(state.answerOf(call)) == TaskTable.CANCELLED) {
            waits.returnSignals(effects.undelivered(call));
            Arrays.stream(callsOfThrowers(call)).forEach(this::giveUp);
        }
    }

    /** A body that has thrown keeps the signals of its failed calls for a retry, until its own failure is caught. */
    private int[] callsOfThrowers(int call) {
        return state.calls()
                .tasks(call)
                .filter(state::hasThrown)
                .flatMap(state.calls()::computedBy)
                .toArray();
    }

    /** A body has caught the failure of a call if it goes on after it. The waits of that call must not keep or take signals. */
    void passed(int call) {
        if (hasFailed(call)
                && !state.calls().isSubmission(call)
                && (effects.waitsForSignals(call) || callsOfThrowers(call).length > 0)) {
            giveUp(call);
        }
    }

    private boolean hasFailed(int call) {
        return state.failures().ofCall(call) != null;
    }

    /** Cancels an open call until a try asks for it again, so that it cannot become binding meanwhile. */
    void suspend(int call) {
        if (isOpen(call)) {
            recorder.record(new GraphEvent.CallSuspended(call, true));
            futures.suspend(state.answerOf(call));
        }
    }

    /** A try asks for a call that is suspended. */
    void resume(int call) {
        recorder.record(new GraphEvent.CallSuspended(call, false));
        futures.resume(call);
    }

    /** Answers whoever waits for a call, if it has ended. */
    void answer(int call) {
        for (WorkerSession session : attempting(state.calls().id(call).task())) {
            if (session.waitsFor.getOrDefault(state.calls().id(call).task(), CallTable.NONE) == call
                    && mayAnswer(call)) {
                outcome(call).ifPresent(answer -> send(session, answer));
            }
        }
    }

    /** Answers the call that a task waits for, if it has ended. */
    void answerCallOf(int task) {
        attempting(task).stream()
                .map(session -> session.waitsFor.get(task))
                .filter(Objects::nonNull)
                .toList()
                .forEach(this::answer);
    }

    private List<WorkerSession> attempting(int task) {
        List<WorkerSession> found = new ArrayList<>(2);
        for (int worker : new int[] {state.tasks().worker(task), state.copies().workerOf(task)}) {
            WorkerSession session = worker == TaskTable.NO_WORKER ? null : sessions.get(worker);
            if (session != null) {
                found.add(session);
            }
        }
        return found;
    }

    /** Answers the calls that effects have held up, as far as these have ended. */
    void answerUnblocked() {
        Arrays.stream(quiescence.drainUnblocked()).forEach(this::answer);
    }

    IntStream blockingEffects() {
        return quiescence.blockingEffects();
    }

    /**
     * A call that gives no value is answered only when its effects have ended and no further one can begin. A body that is to clean up
     * learns of that from the first such call that is not shielded. A call whose failure an earlier try has gone on from keeps that failure.
     */
    private boolean mayAnswer(int call) {
        int task = state.calls().id(call).task();
        int answer = state.answerOf(call);
        boolean hasNoValue = hasFailed(call) || state.halt(answer) == TaskTable.CANCELLED;
        boolean interrupts = state.cleanUps().isUntold(task) && !state.calls().is(call, CallHeader.Role.SHIELDED);
        if ((hasNoValue ? state.calls().awaitedLastBy(task) != call : !interrupts)
                || (answer >= 0 && state.tasks().isRecorded(answer))) {
            return true;
        }
        cleanUps.dropCall(call);
        if (!quiescence.isQuiet(call, IntStream.of(answer))) {
            return false;
        }
        if (interrupts) {
            recorder.record(new GraphEvent.CallInterrupted(call));
            waits.returnSignals(effects.undelivered(call));
            ReplacedSteps.of(state, call).ifPresent(text -> recorder.instruct(new Instruction.Warn(text)));
        }
        return true;
    }

    private Optional<ToWorker.Answer> outcome(int call) {
        CallId id = state.calls().id(call);
        if (state.cleanUps().throwsCancellation(call)) {
            return Optional.of(ToWorker.Answer.of(id, CallFailure.INTERRUPTED));
        }
        int result = state.calls().answer(call);
        if (result != CallTable.NONE && state.tasks().isDurable(result)) {
            return Optional.of(
                    new ToWorker.Answer(id, result, ResultSources.durable(state.tasks(), result), Optional.empty()));
        }
        if (state.halt(state.answerOf(call)) == TaskTable.CANCELLED) {
            return Optional.of(ToWorker.Answer.of(id, CallFailure.CANCELLED));
        }
        if (state.cleanUps().cancellation().isPresent() && state.halt(state.answerOf(call)) != 0 && !hasFailed(call)) {
            return Optional.of(ToWorker.Answer.of(id, CallFailure.INTERRUPTED));
        }
        return Optional.ofNullable(state.failures().ofCall(call))
                .map(first -> ResultLookup.failed(state, first.task()))
                .map(failed -> new CallFailure(
                        failed.key(), failed.node(), failed.attempt(), failed.inputs(), failed.failure()))
                .or(() -> Optional.of(CallFailure.CANCELLED).filter(any -> isCancelledFromOutside(call)))
                .map(failure -> ToWorker.Answer.of(id, failure));
    }

    /** Whether a call was skipped because its graph fails fast, or because it reuses a task that was cancelled. */
    private boolean isCancelledFromOutside(int call) {
        int answer = state.answerOf(call);
        return state.halt(answer) != 0
                && (state.cleanUps().isInterrupted(state.calls().id(call).task())
                        || FailureOrigin.of(state, answer).stream()
                                .anyMatch(origin -> state.calledTasks().callOf(origin) != call
                                        && state.halt(origin) == TaskTable.CANCELLED));
    }

    void send(WorkerSession session, ToWorker.Answer answer) {
        session.waitsFor.remove(answer.call().task());
        dispatcher.setWaiting(answer.call().task(), session.worker, false);
        recorder.send(session.worker, answer);
    }
}

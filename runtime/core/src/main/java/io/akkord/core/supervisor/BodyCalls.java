package io.akkord.core.supervisor;

import io.akkord.core.graph.CallId;
import io.akkord.core.graph.growth.CallHeader;
import io.akkord.core.graph.growth.CallTable;
import io.akkord.core.message.CallFailure;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.message.ToWorker;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.core.supervisor.state.TaskTable;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/**
 * Decides on what bodies call for. A new call is recorded and its tasks join the graph; one that is known adds nothing. Either is
 * answered as soon as its result is durable, or a task of it has failed. A submission is a call that needs nobody to wait for it;
 * others are cancelled when their task ends.
 *
 * <p>Invariant: an attempt that is under way knows all recorded calls of its task. It is told them with its dispatch, and it is
 * stopped when another attempt records a new one.
 */
final class BodyCalls {

    private final GraphView state;
    private final Recorder recorder;
    private final TaskReports reports;
    private final CallOutcomes outcomes;
    private final CallLimits limits;
    private final Divergences divergences;
    private final SharedTasks shared;
    private final SagaSteps sagas;
    private final SleepingWorkflows sleepers;
    private final WorkflowResets resets;

    BodyCalls(
            GraphView state,
            WorkerSessions sessions,
            Recorder recorder,
            Dispatcher dispatcher,
            TaskReports reports,
            FutureChanges futures,
            CleanUps cleanUps,
            Choices choices,
            WaitGate waits) {
        this.state = state;
        this.recorder = recorder;
        this.reports = reports;
        this.outcomes = new CallOutcomes(state, sessions, recorder, dispatcher, futures, cleanUps, waits);
        this.limits = new CallLimits(state, recorder, outcomes);
        this.divergences = new Divergences(state, recorder, reports, outcomes);
        this.shared = new SharedTasks(state, futures, choices);
        this.sagas = new SagaSteps(state, recorder, futures, outcomes);
        this.sleepers = new SleepingWorkflows(state, recorder, outcomes);
        this.resets = new WorkflowResets(state, recorder, futures, waits, divergences);
        waits.watch(limits);
    }

    Divergences divergences() {
        return divergences;
    }

    WorkflowResets resets() {
        return resets;
    }

    SleepingWorkflows sleepers() {
        return sleepers;
    }

    void called(WorkerSession session, ToSupervisor.Called called, long nowNanos) {
        CallId id = called.call();
        if (!isPresent(session, id, called.attempt())) {
            return;
        }
        enter(session, called)
                .ifPresent(why -> outcomes.send(session, ToWorker.Answer.of(id, CallFailure.refusal(why))));
        int call = state.calls().find(id);
        if (call != CallTable.NONE) {
            sleepers.waits(id.task(), call, nowNanos);
            outcomes.await(session, call);
        }
    }

    /**
     * Before its inventory a worker also reports the submissions of earlier attempts. A call that is named by its content counts
     * from these too, as the present attempt will give it the same name. The body has gone on, so a refusal is the failure of its
     * task.
     */
    void submitted(WorkerSession session, ToSupervisor.Called called) {
        CallId id = called.call();
        boolean mayComplete = !session.adopted
                && id.task() < state.tasks().count()
                && !state.tasks().isFinal(id.task());
        if (isPresent(session, id, called.attempt()) || (mayComplete && !id.hasNumber())) {
            enter(session, called)
                    .map(why -> CallFailure.refusal("the submitted tasks were rejected: " + why))
                    .ifPresent(refusal -> reports.unsatisfiable(id.task(), refusal.cause()));
        } else if (mayComplete && state.calls().find(id) == CallTable.NONE) {
            reports.overtaken(id.task(), called.attempt());
        }
    }

    void withdrawn(WorkerSession session, ToSupervisor.Called called) {
        entered(session, called).ifPresent(call -> {
            outcomes.giveUp(call);
            outcomes.answer(call);
        });
    }

    void limited(WorkerSession session, ToSupervisor.Limited limited, long wallMillis) {
        entered(session, limited.called()).ifPresent(call -> limits.set(call, wallMillis + limited.limitMillis()));
    }

    void diverged(WorkerSession session, ToSupervisor.Diverged report) {
        if (isPresent(session, report.question(), report.attempt())) {
            divergences.reported(session, report);
        }
    }

    /**
     * Before its inventory a worker also reports what attempts exposed that have completed since, or that were given up. The value of
     * an attempt that another one has followed may be out of date, so it does not count, and then that attempt's completion does not.
     */
    void exposed(WorkerSession session, ToSupervisor.Exposed report) {
        int task = report.task();
        boolean counts = task < state.tasks().count()
                && !state.tasks().isFinal(task)
                && (!session.adopted || state.attemptAt(task, session.worker) == report.attempt());
        if (!counts || Arrays.equals(state.exposed().get(report.name()).orElse(null), report.value())) {
            return;
        }
        if (report.attempt() < state.tasks().attempt(task)
                && state.attemptAt(task, session.worker) != report.attempt()) {
            reports.overtaken(task, report.attempt());
        } else {
            state.exposed()
                    .refusal(report.name())
                    .ifPresentOrElse(
                            why -> reports.unsatisfiable(
                                    task, CallFailure.refusal(why).cause()),
                            () -> recorder.record(new GraphEvent.ValueExposed(report.name(), report.value())));
        }
    }

    /** The effects that hold up the answer to a body. */
    IntStream blockingEffects() {
        if (state.calls().isEmpty()) {
            return IntStream.empty();
        }
        return IntStream.concat(outcomes.blockingEffects(), sagas.blockingEffects());
    }

    /** Gives the answers that have waited for effects to end, and tells the bodies that are to clean up as soon as their calls allow it. */
    void answerWaiting() {
        outcomes.answerUnblocked();
        sagas.advance();
        for (int task : state.cleanUps().untold()) {
            outcomes.answerCallOf(task);
        }
    }

    /** The number of the call that a message is about. The message may come before its call, which is then entered here. */
    private OptionalInt entered(WorkerSession session, ToSupervisor.Called called) {
        return isPresent(session, called.call(), called.attempt())
                        && enter(session, called).isEmpty()
                ? OptionalInt.of(state.calls().find(called.call()))
                : OptionalInt.empty();
    }

    private boolean isPresent(WorkerSession session, CallId call, int attempt) {
        return call.task() < state.tasks().count() && state.attemptAt(call.task(), session.worker) == attempt;
    }

    /** Records a call that is new; why it is refused, if it is. */
    private Optional<String> enter(WorkerSession session, ToSupervisor.Called called) {
        int known = state.calls().find(called.call());
        if (known != CallTable.NONE) {
            resume(known);
            return Optional.empty();
        }

        int task = called.call().task();
        if (state.tasks().isRecorded(task)) {
            return Optional.of(
                    "the task ran again because its result was lost, and called different tasks than before: it is not"
                            + " pure; mark it impure()");
        }
        int before = state.calls().awaitedLastBy(task);
        try {
            Optional<String> refusal = Continuation.refusal(state, task, called.tasks());
            if (refusal.isPresent()) {
                return refusal;
            }
            recorder.record(new GraphEvent.TasksCalled(called.call(), shared.resolve(called.tasks())));
        } catch (IllegalArgumentException unfit) {
            return Optional.of(String.valueOf(unfit.getMessage()));
        }
        if (called.call().hasNumber()) {
            stopOtherAttempt(task, session.worker);
        }
        shared.want(state.calls().lastBy(task));
        sagas.called(state.calls().lastBy(task));
        if (state.calls().is(state.calls().lastBy(task), CallHeader.Role.WITHDRAW)) {
            outcomes.giveUp(state.calls().awaitedLastBy(task));
        }
        if (before != CallTable.NONE) {
            outcomes.passed(before);
        }
        return Optional.empty();
    }

    private void resume(int call) {
        if (state.marks().isSuspended(call)) {
            outcomes.resume(call);
            limits.watch(call);
        }
    }

    private void stopOtherAttempt(int task, int worker) {
        int copy = state.copies().workerOf(task);
        if (copy != TaskTable.NO_WORKER) {
            reports.stop(task, copy == worker ? state.tasks().worker(task) : copy);
        }
    }

    /** A call or its caller may have ended. The try that has ended a task had all its answers: what is open is of other tries. */
    void advance(int call) {
        int caller = state.calls().id(call).task();
        if (!state.calls().isSubmission(call)) {
            if (state.tasks().isRecorded(caller) || state.failures().isContained(caller)) {
                outcomes.giveUp(call);
            } else if (state.hasThrown(caller)) {
                outcomes.cancel(call);
            }
        }
        outcomes.answer(call);
    }
}

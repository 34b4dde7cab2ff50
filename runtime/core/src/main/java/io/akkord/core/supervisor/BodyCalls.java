package io.akkord.core.supervisor;

import io.akkord.core.graph.CallId;
import io.akkord.core.graph.growth.CallTable;
import io.akkord.core.message.CallFailure;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.message.ToWorker;
import io.akkord.core.supervisor.decision.Recorder;
import io.akkord.core.supervisor.decision.ResultSources;
import io.akkord.core.supervisor.decision.WorkerSession;
import io.akkord.core.supervisor.decision.WorkerSessions;
import io.akkord.core.supervisor.dispatch.Dispatcher;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.futures.FutureChanges;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.core.supervisor.state.TaskTable;
import io.akkord.core.supervisor.status.ResultLookup;
import io.akkord.core.supervisor.workers.TaskReports;
import java.util.Optional;

/**
 * Decides on what bodies call for. A new call is recorded and its tasks join the graph; one that is known adds nothing. Either is
 * answered as soon as its result is durable, or a task of it has failed. Who waits is not part of the truth: workers say it again on
 * each new link. A submission is a call that needs nobody to wait for it; others are cancelled when their task ends.
 */
final class BodyCalls {

    private final GraphView state;
    private final WorkerSessions sessions;
    private final Recorder recorder;
    private final Dispatcher dispatcher;
    private final TaskReports reports;
    private final FutureChanges futures;
    private boolean renumbered;

    BodyCalls(
            GraphView state,
            WorkerSessions sessions,
            Recorder recorder,
            Dispatcher dispatcher,
            TaskReports reports,
            FutureChanges futures) {
        this.state = state;
        this.sessions = sessions;
        this.recorder = recorder;
        this.dispatcher = dispatcher;
        this.reports = reports;
        this.futures = futures;
    }

    void called(WorkerSession session, ToSupervisor.Called called) {
        CallId id = called.call();
        if (!isPresent(session, called)) {
            return;
        }
        enter(called).ifPresent(why -> send(session, ToWorker.Answer.of(id, CallFailure.refusal(why))));
        int call = state.calls().find(id);
        if (call != CallTable.NONE) {
            session.waitsFor.put(id.task(), call);
            dispatcher.setWaiting(id.task(), session.worker, true);
            answer(call);
        }
    }

    /**
     * Counts from any attempt whose completion could: before its inventory a worker reports those of earlier ones. The body has gone on,
     * so a refusal is the failure of its task.
     */
    void submitted(WorkerSession session, ToSupervisor.Called called) {
        int task = called.call().task();
        boolean open = task < state.tasks().count() && !state.tasks().isFinal(task);
        if (isPresent(session, called) || (open && !session.adopted)) {
            enter(called)
                    .map(why -> CallFailure.refusal("the tasks that were submitted are refused: " + why))
                    .ifPresent(refusal -> reports.unsatisfiable(task, refusal.cause()));
        }
    }

    /** It may come before its call, which is then entered here. */
    void withdrawn(WorkerSession session, ToSupervisor.Called called) {
        if (isPresent(session, called) && enter(called).isEmpty() && !renumbered) {
            int call = state.calls().find(called.call());
            cancel(call);
            answer(call);
        }
    }

    private boolean isPresent(WorkerSession session, ToSupervisor.Called called) {
        int task = called.call().task();
        return task < state.tasks().count() && state.attemptAt(task, session.worker) == called.attempt();
    }

    private void cancel(int call) {
        if (outcome(call).isEmpty()) {
            futures.cancel(state.answerOf(call));
        } else if (state.failures().ofCall(call) != null) {
            futures.cancelRest(call);
        }
    }

    /** Records a call that is new; why it is refused, if it is. */
    private Optional<String> enter(ToSupervisor.Called called) {
        if (state.calls().find(called.call()) != CallTable.NONE) {
            return Optional.empty();
        }
        if (state.hasLostEvents()) {
            renumbered = true;
            return Optional.empty();
        }
        if (state.tasks().isRecorded(called.call().task())) {
            return Optional.of(
                    "the task runs again, as its result was lost, and asks for other tasks than before: it is not"
                            + " pure; mark it impure()");
        }
        try {
            recorder.record(new GraphEvent.TasksCalled(called.call(), called.tasks()));
            return Optional.empty();
        } catch (IllegalArgumentException unfit) {
            return Optional.of(String.valueOf(unfit.getMessage()));
        }
    }

    /** Whether a body waits for tasks that cannot be numbered: the journal has lost which numbers were given before. */
    boolean wouldRenumber() {
        return renumbered;
    }

    /** A call or its caller may have ended. The try that has ended a task had all its answers: what is open is of other tries. */
    void advance(int call) {
        int caller = state.calls().id(call).task();
        boolean ended = state.tasks().isRecorded(caller) || state.halt(caller) == TaskTable.FAILED;
        if (ended && !state.calls().isSubmission(call)) {
            cancel(call);
        }
        answer(call);
    }

    /** Answers whoever waits for a call, if it has ended. */
    private void answer(int call) {
        int task = state.calls().id(call).task();
        for (int worker : new int[] {state.tasks().worker(task), state.copies().workerOf(task)}) {
            WorkerSession session = worker == TaskTable.NO_WORKER ? null : sessions.get(worker);
            if (session != null && session.waitsFor.getOrDefault(task, CallTable.NONE) == call) {
                outcome(call).ifPresent(answer -> send(session, answer));
            }
        }
    }

    private Optional<ToWorker.Answer> outcome(int call) {
        CallId id = state.calls().id(call);
        int result = state.calls().answer(call);
        if (result != CallTable.NONE && state.tasks().isDurable(result)) {
            return Optional.of(
                    new ToWorker.Answer(id, result, ResultSources.durable(state.tasks(), result), Optional.empty()));
        }
        if (state.halt(state.answerOf(call)) == TaskTable.CANCELLED) {
            return Optional.of(ToWorker.Answer.of(id, CallFailure.CANCELLED));
        }
        return Optional.ofNullable(state.failures().ofCall(call))
                .map(first -> ResultLookup.failed(state, first.task()))
                .map(failed -> new CallFailure(
                        failed.key(), failed.node(), failed.attempt(), failed.inputs(), failed.failure()))
                .map(failure -> ToWorker.Answer.of(id, failure));
    }

    private void send(WorkerSession session, ToWorker.Answer answer) {
        session.waitsFor.remove(answer.call().task());
        dispatcher.setWaiting(answer.call().task(), session.worker, false);
        recorder.send(session.worker, answer);
    }
}

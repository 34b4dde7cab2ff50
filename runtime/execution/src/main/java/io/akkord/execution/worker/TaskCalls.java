package io.akkord.execution.worker;

import io.akkord.api.RetryPolicy;
import io.akkord.api.internal.RescheduleException;
import io.akkord.api.internal.memory.OutOfMemory;
import io.akkord.api.internal.reference.UnreadableClassError;
import io.akkord.core.coordination.Permit;
import io.akkord.core.graph.PartColumn;
import io.akkord.core.message.CallFailure;
import io.akkord.core.message.ToWorker;
import io.akkord.core.worker.state.BodyWait;
import io.akkord.core.worker.state.TaskRow;
import io.akkord.execution.call.BodySession;
import io.akkord.execution.call.CallingBody;
import io.akkord.execution.call.RunEnd;
import io.akkord.execution.call.ThreadSuspension;
import io.akkord.execution.call.Unwinding;
import io.akkord.execution.call.WorkflowThreads;
import io.akkord.execution.log.LogFields;
import io.akkord.execution.log.LoggedTry;
import io.akkord.execution.result.ResultSnapshot;
import io.akkord.execution.task.CallFailures;
import io.akkord.execution.task.TaskBodies;
import io.akkord.execution.task.TaskBody;
import io.akkord.execution.value.ValueCodec;
import io.akkord.execution.value.type.UndecodableException;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Calls the bodies of one carrier with their inputs, sessions, permits and tokens, and continues those that have
 * waited.
 */
final class TaskCalls {

    private final Worker worker;
    private final TaskCarrier run;
    /** The present body, if it has asked for its session. */
    private @Nullable CallingBody present;

    TaskCalls(Worker worker, TaskCarrier run) {
        this.worker = worker;
        this.run = run;
    }

    BodySession session() {
        if (present == null) {
            TaskBodies bodies = worker.bodies(run.row().graphId())
                    .orElseThrow(() -> new CancellationException("the graph of this task has ended"));
            present = new CallingBody(
                    run.row(),
                    bodies.code(),
                    worker,
                    bodies.spec(run.row().operation()).isWorkflow());
        }
        return present.session(run::newSuspension);
    }

    /**
     * Runs a body from its first line, or from where it waits.
     *
     * @throws io.akkord.execution.call.SuspendedException if it waits
     */
    @Nullable
    Object run(TaskRow task, TaskBody body) throws Throwable {
        present = null;
        if (task.waited != null) {
            CallingBody calling = deliverAnswer(task);
            if (calling.suspension() instanceof ThreadSuspension parked && parked.keepsStack()) {
                return run.resume(parked);
            }
            present = calling;
        }
        return begin(task, body, inputs(task, body));
    }

    CallingBody deliverAnswer(TaskRow task) throws InputGoneException {
        BodyWait waited = Objects.requireNonNull(task.waited);
        CallingBody calling = (CallingBody) waited.body;
        calling.answered(waited.call, answer(task, Objects.requireNonNull(waited.answer)));
        return calling;
    }

    private @Nullable Object[] inputs(TaskRow task, TaskBody body) throws InputGoneException {
        int[] tasks = task.inputs();
        @Nullable Object[] inputs = new Object[tasks.length];
        for (int i = 0; i < tasks.length; i++) {
            int input = tasks[i];
            inputs[i] = task.part(i) == PartColumn.WHOLE
                    ? input(task.graphId(), input, body.sharesInputs())
                    : worker.results()
                            .parts()
                            .get(task.graphId(), input, task.part(i), body.sharesInputs())
                            .orElseThrow(() -> new InputGoneException(input))
                            .value();
        }
        return inputs;
    }

    private @Nullable Object input(String graph, int task, boolean shares) throws InputGoneException {
        Object bundled = run.bundledInput(task);
        return bundled instanceof ResultSnapshot kept
                ? kept.read(worker.codec(graph), shares)
                : worker.results()
                        .get(graph, task, shares)
                        .orElseThrow(() -> new InputGoneException(task))
                        .value();
    }

    private @Nullable Object begin(TaskRow task, TaskBody body, @Nullable Object[] inputs) throws Throwable {
        Object value;
        boolean isWorkflow = task.isImpure() && !task.options().effect();
        boolean isReplay = (present != null && task.isImpure())
                || (task.earlier != null && !task.earlier.calls().isEmpty());
        if (isWorkflow) {
            WorkflowThreads.begin(worker.bodies(task.graphId())
                    .filter(bodies -> bodies.spec(task.operation()).isWorkflow())
                    .isPresent());
        }
        try {
            value = isReplay ? replay(task, body, inputs) : runLogged(task, body, inputs);
        } catch (Throwable thrown) {
            if (present == null) {
                throw thrown;
            }
            return present.ended(null, thrown);
        } finally {
            if (isWorkflow || present != null) {
                WorkflowThreads.end();
            }
        }
        return present == null ? value : present.ended(value, null);
    }

    /**
     * Runs a body whose earlier tries have made calls. Its session is made first, because the body may go on in a thread that is
     * no slot any more, and may never ask for it.
     */
    private @Nullable Object replay(TaskRow task, TaskBody body, @Nullable Object[] inputs) throws Throwable {
        BodySession session = session();
        Object value;
        try {
            value = runLogged(task, body, inputs);
        } catch (Unwinding unwound) {
            throw unwound;
        } catch (Throwable thrown) {
            if (failsForGood(task, thrown)
                    && !task.options().effect()
                    && !(thrown instanceof InterruptedException
                            || thrown instanceof RescheduleException
                            || thrown instanceof UnreadableClassError)
                    && (task.isImpure()
                            ? !(OutOfMemory.isOfHeap(thrown) && session.isReplayedAfter(thrown))
                            : !OutOfMemory.isCauseOf(thrown))
                    && !UndecodableException.dependsOnCode(thrown)) {
                session.requireMayThrow(thrown);
            }
            throw thrown;
        }
        session.requireMayReturn();
        return value;
    }

    private static boolean failsForGood(TaskRow task, Throwable thrown) {
        RetryPolicy policy = task.options().retry();
        return task.failures() + 1 >= policy.maxTries() || !policy.covers(thrown.getClass());
    }

    private static @Nullable Object runLogged(TaskRow task, TaskBody body, @Nullable Object[] inputs) throws Throwable {
        return LogFields.WANTED
                ? LoggedTry.run(task, () -> runPermitted(task, body, inputs))
                : runPermitted(task, body, inputs);
    }

    /** The places are given back where the user's function really ends: also in the thread of a body that was given up. */
    private static @Nullable Object runPermitted(TaskRow task, TaskBody body, @Nullable Object[] inputs)
            throws Throwable {
        Permit permit = task.permit;
        if (permit != null && !permit.begin()) {
            throw new CancellationException("the task is no longer needed");
        }
        try {
            return task.options().effect() ? runEffect(task, body, inputs) : body.run(task.literals(), inputs);
        } catch (RunEnd continues) {
            return null;
        } finally {
            if (permit != null) {
                permit.end();
            }
        }
    }

    private static @Nullable Object runEffect(TaskRow task, TaskBody body, @Nullable Object[] inputs) throws Throwable {
        return task.effectToken().bind().call(() -> body.run(task.literals(), inputs));
    }

    private Supplier<@Nullable Object> answer(TaskRow task, ToWorker.Answer answer) throws InputGoneException {
        CallFailure failure = answer.failure().orElse(null);
        ValueCodec codec = worker.codec(task.graphId());
        if (failure != null) {
            return () -> {
                throw CallFailures.exception(failure, codec);
            };
        }
        ResultSnapshot value = ResultSnapshot.shared(input(task.graphId(), answer.result(), true));
        return () -> value.read(codec, false);
    }
}

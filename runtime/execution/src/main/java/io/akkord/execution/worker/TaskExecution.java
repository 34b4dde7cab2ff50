package io.akkord.execution.worker;

import io.akkord.api.internal.CurrentSession;
import io.akkord.api.internal.WorkerEnvironment;
import io.akkord.api.internal.memory.HeapReserve;
import io.akkord.api.internal.scratch.Holds;
import io.akkord.core.worker.state.TaskRow;
import io.akkord.execution.call.CommitBarrier;
import io.akkord.execution.call.SuspendedException;
import io.akkord.execution.result.ResultStore;
import io.akkord.execution.task.TaskBodies;
import io.akkord.execution.task.TaskBody;
import io.akkord.storage.internal.store.OutageWaits;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;

/**
 * Computes the tasks of one carrier. It calls the user's function, encodes the result as far as it must travel, and stores it
 * durably if necessary. Other threads may mark the present task as late, recalled or given up.
 */
public final class TaskExecution {
    private final Worker worker;
    private final TaskCarrier carrier;
    private final TaskCalls calls;
    private final ResultEncoder encoder;
    private final ResultStore results;
    private final Holds blobs = new Holds();
    private volatile boolean isPastDeadline;
    private volatile boolean isRecalled;
    private volatile boolean isGivenUp;
    private boolean isSettled;
    private boolean isStoring;
    private @Nullable TaskBodies startedWith;

    /** Other threads read it only after the carrier has ended. */
    private boolean isResolving;

    public TaskExecution(Worker worker, TaskCarrier carrier) {
        this.worker = worker;
        this.carrier = carrier;
        this.calls = new TaskCalls(worker, carrier);
        this.encoder = new ResultEncoder(worker, this::beginStoring, this::settle);
        this.results = worker.results().discardingIf(this::isOutdated);
    }

    /**
     * Returns a carrier of the session and the environment that {@link #compute} needs. Add further values to it: each nested carrier
     * takes several frames, and an inline session runs a hundred bodies on one stack.
     */
    public ScopedValue.Carrier bind(WorkerEnvironment environment) {
        ScopedValue.Carrier values = CurrentSession.bind(environment.bind(blobs), calls::session);
        values = CommitBarrier.bind(
                values, () -> worker.awaitCommit(carrier.row().graphId()));
        return OutageWaits.bind(values, new FileServerWaits(worker, carrier));
    }

    /** Prepares for the carrier's next task. */
    public synchronized void reset() {
        isSettled = false;
        isStoring = false;
    }

    /**
     * Runs a task from its first line, or from where it waits. The caller keeps the result and then calls {@link #releaseBlobs}.
     *
     * @throws SuspendedException if the body waits for a call
     */
    public ResultEncoder.Encoded compute(TaskRow task) throws Throwable {
        HeapReserve.awaitCalm();
        worker.gated().requireAdmitted(task.graphId());
        TaskBodies bodies =
                worker.bodies(task.graphId()).orElseThrow(() -> new CancellationException("the graph has ended"));
        startedWith = bodies;
        if (!task.isImpure()) {
            results.requireRoomFor(task.graphId());
        }
        bodies.code().enter();
        isResolving = true;
        TaskBody body = carrier.wrap(TracedBody.of(bodies, task));
        if (task.inputs().length == 0) {
            bodies.requireHandler(task.operation());
        }
        isResolving = false;
        Object value = call(task, body);
        HeapReserve.awaitRoom();
        if (isRecalled) {
            throw new CancellationException("the application is shutting down");
        }
        carrier.returned(value);
        if (task.options().effect()) {
            // A deadline must not turn an effect that has happened into a failure.
            beginStoring();
            if (isPastDeadline) {
                Thread.interrupted();
            }
        }
        ResultEncoder.Encoded result = encode(task, value, body);
        settle();
        return result;
    }

    private ResultEncoder.Encoded encode(TaskRow task, @Nullable Object value, TaskBody body)
            throws UnkeptResultException {
        try {
            return encoder.encode(task, value, body);
        } catch (RuntimeException unkept) {
            if (!task.options().effect() || unkept instanceof CancellationException || task.isGone()) {
                throw unkept;
            }
            throw new UnkeptResultException(unkept);
        }
    }

    private @Nullable Object call(TaskRow task, TaskBody body) throws Throwable {
        try {
            return calls.run(task, body);
        } catch (SuspendedException waits) {
            // A body that waits outlives its carrier.
            blobs.abandon();
            throw waits;
        }
    }

    /** Hands the supervisor's answer to a body that has waited without leaving its carrier. */
    public void deliverAnswer() throws InputGoneException {
        calls.deliverAnswer(carrier.row());
    }

    public void releaseBlobs() {
        blobs.close();
    }

    /** Returns where to keep the result of the task that was computed last. */
    public ResultStore results() {
        return results;
    }

    /** From here on the task cannot be given up, because another try must not meet a result that still becomes visible. */
    private synchronized void settle() {
        if (isGivenUp || isOutdated()) {
            throw new CancellationException("the result is no longer needed");
        }
        isSettled = true;
    }

    /** Once this worker has dropped the graph, other code may have run the task, and its result must not be overwritten. */
    private boolean isOutdated() {
        return worker.bodies(carrier.row().graphId()).orElse(null) != startedWith;
    }

    private synchronized void beginStoring() {
        isStoring = true;
    }

    /** Marks the task as late before it is interrupted. Returns false if only its result remains to be stored. */
    public synchronized boolean markPastDeadline() {
        isPastDeadline = isPastDeadline || !isStoring;
        return isPastDeadline;
    }

    public boolean isPastDeadline() {
        return isPastDeadline;
    }

    /** Discards whatever the task still produces. Returns false if it is about to end. */
    public synchronized boolean giveUp() {
        isGivenUp = isGivenUp || !isSettled;
        return isGivenUp;
    }

    public boolean isGivenUp() {
        return isGivenUp;
    }

    /** Marks the task as interrupted by a shutdown, so that it runs again however it ends. */
    public void recall() {
        isRecalled = true;
    }

    public boolean isRecalled() {
        return isRecalled;
    }

    /** Returns whether the task failed while its operation was looked up. */
    boolean endedWithoutBody() {
        return isResolving;
    }
}

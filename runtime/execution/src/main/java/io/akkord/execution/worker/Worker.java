package io.akkord.execution.worker;

import io.akkord.api.GraphId;
import io.akkord.api.Session;
import io.akkord.api.internal.WorkerEnvironment;
import io.akkord.core.graph.ProgramCode;
import io.akkord.core.lease.LeaseTimes;
import io.akkord.core.message.Failure;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.worker.WorkerCore;
import io.akkord.core.worker.state.TaskRow;
import io.akkord.execution.call.CallingBody;
import io.akkord.execution.checkpoint.CheckpointStore;
import io.akkord.execution.checkpoint.StoreAwayException;
import io.akkord.execution.checkpoint.TrustedResults;
import io.akkord.execution.code.WorkerCode;
import io.akkord.execution.fetch.StoreWaits;
import io.akkord.execution.fetch.TransferListener;
import io.akkord.execution.instance.GatedTasks;
import io.akkord.execution.result.ResultStore;
import io.akkord.execution.task.TaskBodies;
import io.akkord.execution.task.UnreadableValueException;
import io.akkord.execution.transfer.Relay;
import io.akkord.execution.transfer.ResultClient;
import io.akkord.execution.value.ValueCodec;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** The graphs of a worker, and what the shared code needs from the process around it. */
public abstract class Worker implements CallingBody.Worker {
    private final WorkerCode code;
    private final ValueCodec codec;
    private final LeaseTimes leases;

    @SuppressWarnings("this-escape")
    private final StoreWaits storeWaits = new StoreWaits(this::isClosed);

    @SuppressWarnings("this-escape")
    private final UnrecordedRows unrecordedRows = new UnrecordedRows(this);

    private final TrustedResults trustedResults = new TrustedResults();
    private final Map<String, TaskBodies> bodies = new ConcurrentHashMap<>();
    private final Map<String, Long> epochs = new LinkedHashMap<>();

    /** {@code leaseTime} is a clock that continues while the process is frozen. */
    protected Worker(WorkerCode code, LongSupplier leaseTime) {
        this.code = code;
        this.codec = code.of(ProgramCode.NONE).codec();
        this.leases = new LeaseTimes(leaseTime);
    }

    public abstract String workerId();

    /** Runs an action while no other thread touches the core. */
    protected abstract void locked(Runnable change);

    protected abstract WorkerCore core();

    protected abstract Links links();

    protected abstract GatedTasks gated();

    protected abstract ResultStore results();

    protected abstract CheckpointStore checkpoints();

    protected abstract WorkerEnvironment environment();

    protected abstract ResultClient transferClient();

    /** Returns where other workers fetch from this one. */
    protected abstract Relay relay();

    /** Runs reads of the checkpoint store. */
    protected abstract Executor reader();

    /** Returns the size up to which results travel in messages. */
    protected abstract int inlineLimit();

    protected abstract Duration interruptGrace();

    @Override
    public abstract boolean isClosed();

    /** Sends what the core has to say. The caller does not hold the lock. */
    protected abstract void sendNews();

    protected abstract Session outerSession(ValueCodec graphCodec, ProgramCode program);

    /** Returns when the graph has committed the events that its tasks have run ahead of. */
    protected abstract void awaitCommit(String graph);

    /** Reads the monotonic clock. */
    protected abstract long nanos();

    /** Converts a monotonic time to a clock that stands still while the process is frozen. */
    protected long awakeAt(long nanos) {
        return nanos;
    }

    final long awakeNanos() {
        return awakeAt(nanos());
    }

    protected TransferListener transfers() {
        return TransferListener.NONE;
    }

    /** Throws a {@link StoreAwayException} if no result may be stored now. */
    protected void requireMayStore() {}

    protected boolean hasRoom(long bytes) {
        return true;
    }

    /** Called under the lock when the core has counted a failed try. */
    protected void tryFailed(TaskRow row, Failure failure) {}

    @Override
    public final Session outerSession(TaskRow row) {
        TaskBodies graph =
                bodies(row.graphId()).orElseThrow(() -> new CancellationException("the graph of this task has ended"));
        return outerSession(graph.code().codec(), graph.spec(0).program().inTrace(""));
    }

    @Override
    public final void tell(TaskRow row, ToSupervisor message) {
        locked(() -> core().tells(row, message));
        sendNews();
    }

    public ValueCodec codec(ProgramCode program) {
        return code.of(program).codec();
    }

    /** Makes values of the graph's classes. */
    public ValueCodec codec(String graph) {
        TaskBodies known = bodies.get(graph);
        return known == null ? codec : known.code().codec();
    }

    UnrecordedRows unrecordedRows() {
        return unrecordedRows;
    }

    TrustedResults trustedResults() {
        return trustedResults;
    }

    /** Returns the checkpoint store for reading the results of tasks. */
    protected final CheckpointStore storedInputs() {
        return checkpoints().restrictedTo(trustedResults);
    }

    protected StoreWaits storeWaits() {
        return storeWaits;
    }

    /** Reads from the checkpoint store. A bucket or a database that is away is waited for here, and the supervisor decides about all other failures. */
    <T> T readStored(String graph, Supplier<T> read) {
        return storeWaits.repeat(
                graph, read, away -> away.isOfDatabase() || checkpoints().isBucket());
    }

    private Optional<byte[]> givenValue(String graph, int number) {
        try {
            return readStored(graph, () -> checkpoints().read(new GraphId(graph), number));
        } catch (StoreAwayException away) {
            throw new UnreadableValueException(String.valueOf(away.getMessage()));
        }
    }

    /** Until when coordinators certainly count this worker as alive. */
    public LeaseTimes leases() {
        return leases;
    }

    /** The bodies of a graph, made if this is the first that is heard of it. */
    TaskBodies openBodies(String graph, ProgramCode program) {
        return bodies.computeIfAbsent(
                graph, g -> new TaskBodies(code.of(program), number -> givenValue(graph, number)));
    }

    /** The bodies of a graph; empty once the graph is forgotten. */
    public Optional<TaskBodies> bodies(String graph) {
        return Optional.ofNullable(bodies.get(graph));
    }

    void forgetGraph(String graph) {
        dropGraph(graph);
        epochs.remove(graph);
        leases.forget(graph);
    }

    /** Drops what is here of a graph; its supervisor goes on under the same epoch and lease. */
    protected void dropGraph(String graph) {
        bodies.remove(graph);
        unrecordedRows.forget(graph);
        trustedResults.forget(graph);
        results().closeGraph(graph);
    }

    /** Highest epoch seen of each graph: instructions of lower ones are refused. */
    public Map<String, Long> epochs() {
        return epochs;
    }
}

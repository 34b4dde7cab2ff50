package io.akkord.execution.inline.worker;

import io.akkord.api.Limit;
import io.akkord.api.Session;
import io.akkord.api.internal.RescheduleException;
import io.akkord.api.internal.WorkerEnvironment;
import io.akkord.core.coordination.Permit;
import io.akkord.core.coordination.Precedence;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.graph.ProgramCode;
import io.akkord.core.liveness.WorkerInfo;
import io.akkord.core.load.GraphOrdering;
import io.akkord.core.protocol.Recipient;
import io.akkord.core.protocol.WorkerCommand;
import io.akkord.core.worker.WorkerCore;
import io.akkord.core.worker.slots.WorkerSettings;
import io.akkord.core.worker.state.TaskRow;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.checkpoint.CheckpointStore;
import io.akkord.execution.code.WorkerCode;
import io.akkord.execution.fetch.ServedResults;
import io.akkord.execution.instance.GatedTasks;
import io.akkord.execution.instance.NamedInstances;
import io.akkord.execution.loop.LoopProcess;
import io.akkord.execution.result.ResultStore;
import io.akkord.execution.transfer.Relay;
import io.akkord.execution.transfer.ResultClient;
import io.akkord.execution.transfer.ResultSource;
import io.akkord.execution.value.ValueCodec;
import io.akkord.execution.worker.Links;
import io.akkord.execution.worker.TaskEnds;
import io.akkord.execution.worker.Worker;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A worker of an inline cluster. It runs every task, whatever node, role or resources the task asks for, and crashes with its process. */
public final class InlineWorker extends Worker implements AutoCloseable {
    private static final int INLINE_LIMIT = 1024;
    private static final int STEP_THREADS = 200;
    private static final int UNRECORDED_LIMIT = 65_536;
    private static final long UNRECORDED_BYTES = 64 << 20;
    private static final Duration INTERRUPT_GRACE = Duration.ofSeconds(5);

    public record Setup(ClassLoader loader, int slots, Host host) {}

    /** The session that the worker belongs to. */
    public interface Host {
        /** Returns the session through which a task reaches what lies outside its graph. */
        Session outerSession(ValueCodec codec, ProgramCode program);

        /** Asks for the limits of one try. {@code news} may be called by any thread. */
        Permit permit(List<Limit> limits, Precedence precedence, Runnable news);

        /** Returns whether the task gets a thread of its own. For a fused task, it is asked about each step. */
        boolean needsThread(TaskRow row, OperationSpec operation);

        /** Returns the thread that should run the graph's other tasks. */
        @Nullable
        Thread preferredThread(String graph);

        /** Runs in the task's fiber as if it were the first line of the operation. It may wait or kill the process. */
        void begins(TaskRow row, OperationSpec operation) throws Throwable;

        /** Runs in the task's fiber after the operation, unless that was unwound. It may wait or kill the process. */
        void ends(TaskRow row, OperationSpec operation, @Nullable Throwable failure) throws RescheduleException;

        /** Waits until the graph has committed the events that its tasks have run ahead of. */
        default void awaitCommit(String graph) {}

        default UUID randomUUID() {
            return UUID.randomUUID();
        }
    }

    final LoopProcess process;
    final Host host;
    final InlineSlots slots;
    final TaskEnds ends;
    private final InlineNetwork network;
    private final String workerId;
    private final ResultStore results = new ResultStore(this::codec);
    private final Supplier<WorkerEnvironment> environment;
    private final WorkerCore core;
    private final GatedTasks gated;
    private final InlineLinks links;

    public InlineWorker(LoopProcess process, InlineNetwork network, Setup setup) {
        super(new WorkerCode(AllowList.everything(), setup.loader(), null), process::nanos);
        Map<String, Integer> resources = Map.of(WorkerInfo.UNRESTRICTED, 1);
        this.process = process;
        this.network = network;
        this.host = setup.host();
        this.workerId = process.name() + "#" + network.nextNumber();
        this.environment = network.newEnvironment();
        this.slots = new InlineSlots(this);
        this.core = new WorkerCore(
                new WorkerSettings(
                        setup.slots(),
                        STEP_THREADS,
                        resources,
                        UNRECORDED_LIMIT,
                        UNRECORDED_BYTES,
                        GraphOrdering.FAIR_SHARE),
                slots);
        // The gate of the loader's instances belongs to the application's own worker.
        this.gated = GatedTasks.behind(NamedInstances.NONE.gate(), core, slots);
        this.ends = new TaskEnds(this);
        this.links = new InlineLinks(
                this,
                network,
                new WorkerInfo(
                        workerId,
                        0,
                        1,
                        process.name(),
                        Set.of("worker"),
                        setup.slots(),
                        resources,
                        0,
                        workerId,
                        workerId,
                        1));
        links.scheduleTick();
        locked(() -> network.add(this));
    }

    /** Makes the tasks that poll look as soon as time moves, because a test may have changed what they look at. */
    public void expeditePolls() {
        locked(slots::expeditePolls);
    }

    /** Returns the operation of a task, or the steps of a fused one. It is empty once the graph has ended here. */
    public List<OperationSpec> stepsOf(TaskRow row) {
        return bodies(row.graphId())
                .filter(bodies -> !row.isGone())
                .map(bodies -> {
                    OperationSpec spec = bodies.spec(row.operation());
                    return spec.steps().length == 0
                            ? List.of(spec)
                            : Arrays.stream(spec.steps()).mapToObj(bodies::spec).toList();
                })
                .orElse(List.of());
    }

    void join(InlineDirectory directory) {
        links.join(directory);
    }

    Recipient<WorkerCommand> address() {
        return links.self();
    }

    @Override
    protected Links links() {
        return links.links;
    }

    ResultSource served() {
        return new ServedResults(results, storedInputs());
    }

    @Override
    public String workerId() {
        return workerId;
    }

    @Override
    public Instant now() {
        return Instant.ofEpochMilli(process.wallMillis());
    }

    @Override
    public UUID randomUUID() {
        return host.randomUUID();
    }

    @Override
    protected void locked(Runnable change) {
        process.loop().locked(change);
    }

    @Override
    protected WorkerCore core() {
        return core;
    }

    @Override
    protected GatedTasks gated() {
        return gated;
    }

    @Override
    protected ResultStore results() {
        return results;
    }

    @Override
    protected CheckpointStore checkpoints() {
        return network.store();
    }

    @Override
    protected WorkerEnvironment environment() {
        return environment.get();
    }

    @Override
    protected ResultClient transferClient() {
        return network.transfers();
    }

    @Override
    protected Relay relay() {
        return new Relay(workerId, workerId, 1);
    }

    @Override
    protected Executor reader() {
        return process::execute;
    }

    @Override
    protected int inlineLimit() {
        return INLINE_LIMIT;
    }

    @Override
    protected Duration interruptGrace() {
        return INTERRUPT_GRACE;
    }

    @Override
    public boolean isClosed() {
        return !process.isAlive();
    }

    @Override
    protected void sendNews() {
        links.flushSoon();
    }

    @Override
    protected Session outerSession(ValueCodec graphCodec, ProgramCode program) {
        return host.outerSession(graphCodec, program);
    }

    @Override
    protected void awaitCommit(String graph) {
        process.requireAlive();
        host.awaitCommit(graph);
    }

    @Override
    protected long nanos() {
        return process.nanos();
    }

    /** Kills the process and drops the results. */
    @Override
    public void close() {
        process.kill();
        network.remove(this);
        results.close();
    }
}

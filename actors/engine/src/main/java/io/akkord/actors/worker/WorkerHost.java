package io.akkord.actors.worker;

import akka.actor.typed.ActorRef;
import io.akkord.actors.measure.OutputTally;
import io.akkord.actors.measure.TransferTally;
import io.akkord.actors.membership.WorkerIdentity;
import io.akkord.actors.node.DatabaseCode;
import io.akkord.actors.node.NodeSettings;
import io.akkord.actors.node.SpillLog;
import io.akkord.actors.node.TransferChannel;
import io.akkord.actors.statistics.ObservedWorker;
import io.akkord.actors.statistics.WorkerMetrics;
import io.akkord.api.GraphId;
import io.akkord.api.Session;
import io.akkord.api.internal.JournalPositions;
import io.akkord.api.internal.WorkerEnvironment;
import io.akkord.api.internal.memory.DiskReserve;
import io.akkord.api.internal.memory.HeapReserve;
import io.akkord.api.internal.memory.RunningTask;
import io.akkord.api.internal.scratch.Provisions;
import io.akkord.api.internal.scratch.ScratchFolder;
import io.akkord.core.admin.WorkerActivity;
import io.akkord.core.graph.ProgramCode;
import io.akkord.core.liveness.AdaptiveTimeout;
import io.akkord.core.liveness.StuckBody;
import io.akkord.core.liveness.WorkerDeath;
import io.akkord.core.load.LoadByCoordinator;
import io.akkord.core.message.Failure;
import io.akkord.core.message.ToWorker;
import io.akkord.core.worker.WorkerCore;
import io.akkord.core.worker.slots.WorkerSettings;
import io.akkord.core.worker.state.TaskRow;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.checkpoint.CheckpointStore;
import io.akkord.execution.checkpoint.StoreLocation;
import io.akkord.execution.checkpoint.StoreMarker;
import io.akkord.execution.checkpoint.StoreRows;
import io.akkord.execution.clock.AwakeClock;
import io.akkord.execution.clock.SleeplessClock;
import io.akkord.execution.code.CodeStore;
import io.akkord.execution.code.WorkerCode;
import io.akkord.execution.executing.ExecutingFile;
import io.akkord.execution.executing.ExecutingFiles;
import io.akkord.execution.fetch.ServedResults;
import io.akkord.execution.instance.GatedTasks;
import io.akkord.execution.log.TaskOutput;
import io.akkord.execution.parking.ParkedBodies;
import io.akkord.execution.result.ResultStore;
import io.akkord.execution.space.SpaceGauge;
import io.akkord.execution.task.SlotExecutor;
import io.akkord.execution.transfer.Relay;
import io.akkord.execution.transfer.TransferClient;
import io.akkord.execution.transfer.TransferServer;
import io.akkord.execution.value.ValueCodec;
import io.akkord.execution.value.convert.Serializers;
import io.akkord.execution.worker.Links;
import io.akkord.execution.worker.Worker;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * What of a worker outlives its actor systems: slots, running bodies, results, the transfer server, and the dataflow's
 * state. At most one worker actor is attached at a time; the dataflow and the runs are touched under {@link #locked} only,
 * by the actor and by slots that go on with the next task.
 */
public final class WorkerHost extends Worker implements ObservedWorker, AutoCloseable {

    private static final AtomicInteger SERIAL = new AtomicInteger();

    private final NodeSettings settings;
    private final String workerId = WorkerIdentity.ofThisProcess(SERIAL.getAndIncrement());

    private final SlotExecutor slots;
    private final ParkedBodies parked;
    private final OuterSessions sessions = new OuterSessions();
    private final PermitSource permits = new PermitSource();
    private final TransferTally transfers = new TransferTally();
    private final OutputTally outputs = new OutputTally();
    private final TaskMonitor monitor = new TaskMonitor(this);
    private final ResultStore results;
    private final CheckpointStore checkpoints;

    private final SpaceGauge space;
    private final Provisions provisions;
    private final JournalPositions positions;
    private final WorkerEnvironment environment;
    private final List<WorkerDeath> foundDead;
    private final ExecutingFile executing;
    private final TransferServer transferServer;
    private final TransferClient transferClient;
    private final ExecutorService reader;

    private final HostEffects port;
    private final WorkerCore core;
    private final SlotSupply supply;
    private final StuckBodies stuck;
    private final GatedTasks gated;

    private final Optional<EmptySlots> emptySlots;
    private final AdaptiveTimeout coordinatorTimeout;
    private long lastIncarnation;
    private volatile Runnable beforeStoring = () -> {};
    private volatile Runnable onLoadChange = () -> {};
    private volatile LoadByCoordinator load = LoadByCoordinator.NONE;
    private volatile boolean closing;
    private volatile boolean closed;
    private volatile boolean isBroken;

    private WorkerHost(NodeSettings settings, ClassLoader userClasses, Serializers.Source serializers) {
        super(codeOf(settings, userClasses, serializers), SleeplessClock::nanoTime);
        this.settings = settings;
        NodeSettings.Worker worker = settings.worker();

        ValueCodec codec = codec(ProgramCode.NONE);
        this.foundDead = new ExecutingFiles(settings.storage().executing()).all();
        this.executing =
                ExecutingFile.open(settings.storage().executing(), workerId, worker.slots() + worker.stepThreads());
        this.slots = new SlotExecutor(worker.slots(), userClasses);
        this.parked = new ParkedBodies(worker.waitingLimit());
        DiskReserve reserve = settings.storage().spillReserve();
        this.results = new ResultStore(
                this::codec, worker.memoryLimit(), settings.storage().spill(), reserve);
        this.checkpoints = CheckpointStore.ofNode(settings.storage().checkpoints());
        // A bucket takes long to answer, and answers many at once.
        this.reader = Executors.newFixedThreadPool(checkpoints.isRemote() ? 8 : 2, WorkerHost::readerThread);
        ScratchFolder.sweep(settings.storage().spill());
        this.provisions = new Provisions(
                settings.storage().spill(),
                new Provisions.Limits(worker.workingMemory(), worker.slots(), worker.allowedFiles()),
                new SpillLog(worker.workingMemory()),
                () -> storeWaits().repeat("", this::stateFolder));
        provisions.shared(DiskReserve.class, () -> reserve);
        this.positions = provisions.shared(JournalPositions.class, JournalPositions::new);
        this.environment = new WorkerEnvironment(provisions, this::idleSlots);
        this.space = settings.storage().spaceBeside(settings.storage().spill());
        this.transferServer = TransferChannel.serve(settings.transfer(), new ServedResults(results, storedInputs()));
        this.transferClient = TransferChannel.client(settings.transfer().handshake());
        this.port = new HostEffects(this);
        this.core = new WorkerCore(
                new WorkerSettings(
                        worker.slots(),
                        worker.runTasks() ? worker.stepThreads() : 0,
                        worker.resources(),
                        worker.unrecordedLimit(),
                        worker.unrecordedBytes(),
                        worker.graphOrdering()),
                port);
        this.coordinatorTimeout = new AdaptiveTimeout(worker.orphanAfter().toNanos());
        this.stuck = new StuckBodies(worker.stuckLimit());
        this.supply = new SlotSupply(this, core, worker.slots());
        this.emptySlots = worker.runTasks() ? Optional.empty() : Optional.of(new EmptySlots(results, codec));
        this.gated = GatedTasks.behind(codec.instances().gate(), core, port);
    }

    private static WorkerCode codeOf(NodeSettings settings, ClassLoader userClasses, Serializers.Source serializers) {
        AllowList allowed = settings.allow().contains("*") ? AllowList.everything() : AllowList.of(settings.allow());
        WorkerCode.Stores stores = new WorkerCode.Stores(
                DatabaseCode.orOutside(settings, true),
                new CodeStore(settings.code().kept()));
        return new WorkerCode(allowed, userClasses, settings.code().runs() ? stores : null, serializers);
    }

    private static Thread readerThread(Runnable body) {
        Thread thread = new Thread(body, "akkord-reader");
        thread.setDaemon(true);
        return thread;
    }

    /** Starts slots, store and transfer server; the actors come with {@link #attach}. */
    public static WorkerHost start(NodeSettings settings, ClassLoader userClasses) {
        return start(settings, userClasses, Serializers.Source.DEFAULT);
    }

    /** As above, with the serializers of the node. */
    public static WorkerHost start(NodeSettings settings, ClassLoader userClasses, Serializers.Source serializers) {
        if (settings.worker().captureOutput()) {
            TaskOutput.capture();
        }
        return new WorkerHost(settings, userClasses, serializers);
    }

    /** A number for the next actor system: larger than those before it, even if the clock goes back. */
    public synchronized long nextIncarnation() {
        lastIncarnation = Math.max(lastIncarnation + 1, System.currentTimeMillis());
        return lastIncarnation;
    }

    @Override
    public String workerId() {
        return workerId;
    }

    public NodeSettings settings() {
        return settings;
    }

    @Override
    public WorkerActivity activity(WorkerActivity.Query query, String node) {
        return monitor.activity(query, node);
    }

    public TaskMonitor monitor() {
        return monitor;
    }

    @Override
    protected ResultStore results() {
        return results;
    }

    @Override
    protected WorkerEnvironment environment() {
        return environment;
    }

    /** The further slots of a task have idle threads, but are idle only for that task. */
    private int idleSlots() {
        RunningTask task = RunningTask.current();
        return Math.max(0, slots.idleSlots() - core.furtherSlots()) + (task == null ? 0 : task.slots() - 1);
    }

    SpaceGauge space() {
        return space;
    }

    /** What the slots execute, for whoever comes after this process. */
    public ExecutingFile executing() {
        return executing;
    }

    /** What workers before this one were executing on this machine when their processes ended. */
    public List<WorkerDeath> foundDead() {
        return foundDead;
    }

    @Override
    protected CheckpointStore checkpoints() {
        return checkpoints;
    }

    /** The check runs in a slot's thread before each result is stored; the slot waits while it says that the store is away. */
    public void beforeStoring(Runnable check) {
        beforeStoring = check;
    }

    @Override
    protected void requireMayStore() {
        beforeStoring.run();
        StoreMarker.requireMounted(settings.storage().checkpoints());
    }

    private String stateFolder() {
        StoreLocation place = settings.storage().checkpoints();
        StoreRows.of(place)
                .ifPresentOrElse(
                        rows -> rows.requireOutside("the database does not hold the keyed state of a stream"),
                        beforeStoring);
        StoreMarker.requireMounted(place);
        return place.resolve(CheckpointStore.STATE_FOLDER);
    }

    SlotExecutor slots() {
        return slots;
    }

    public PermitSource permits() {
        return permits;
    }

    @Override
    public TransferTally transfers() {
        return transfers;
    }

    public OutputTally outputs() {
        return outputs;
    }

    public OuterSessions sessions() {
        return sessions;
    }

    @Override
    protected Session outerSession(ValueCodec graphCodec, ProgramCode program) {
        return sessions.of(graphCodec, program);
    }

    @Override
    protected void awaitCommit(String graph) {
        sessions.awaitCommit(graph);
    }

    @Override
    protected Relay relay() {
        return new Relay(workerId, settings.transfer().host(), transferServer.port());
    }

    @Override
    protected int inlineLimit() {
        return settings.worker().inlineLimit();
    }

    @Override
    protected Duration interruptGrace() {
        return settings.worker().interruptGrace();
    }

    @Override
    protected Links links() {
        return port.links();
    }

    @Override
    protected void sendNews() {
        port.send(PendingSend.NEWS);
    }

    @Override
    protected long nanos() {
        return System.nanoTime();
    }

    @Override
    protected long awakeAt(long nanos) {
        return AwakeClock.at(nanos);
    }

    @Override
    protected boolean hasRoom(long bytes) {
        return space.hasRoom(bytes);
    }

    @Override
    protected void tryFailed(TaskRow row, Failure failure) {
        monitor.failed(row, failure);
    }

    @Override
    protected void dropGraph(String graph) {
        super.dropGraph(graph);
        executing.forget(graph);
    }

    ParkedBodies parked() {
        return parked;
    }

    /** Whether this thread runs a task of this worker. */
    public boolean runsThisThread() {
        return slots.ownsThisThread();
    }

    @Override
    protected TransferClient transferClient() {
        return transferClient;
    }

    public TransferServer transferServer() {
        return transferServer;
    }

    public AdaptiveTimeout coordinatorTimeout() {
        return coordinatorTimeout;
    }

    @Override
    protected GatedTasks gated() {
        return gated;
    }

    public void registrationEnded(long registration) {
        leases().ended(registration);
        positions.clear();
    }

    public LoadByCoordinator load() {
        return load;
    }

    public void onLoadChange(Runnable listener) {
        onLoadChange = listener;
    }

    /** Reports stalled tasks to their supervisors, and a change of the load to its listener. */
    void surveyLoad() {
        LoadByCoordinator before = load;
        locked(() -> load = core.surveyLoad(leases()::registrationOf));
        if (!load.equals(before)) {
            onLoadChange.run();
        }
    }

    StuckBodies stuck() {
        return stuck;
    }

    /** Bodies here that ignore their interrupt, the first first. */
    public List<StuckBody> stuckBodies() {
        return stuck.present();
    }

    /** Completes, with what to tell people, when too many bodies ignore their interrupt. */
    public CompletionStage<String> unwell() {
        return stuck.unwell();
    }

    @Override
    public WorkerMetrics figures() {
        int[] counts = new int[2];
        locked(() -> {
            counts[0] = Math.min(core.busySlots(), slots.slots());
            counts[1] = core.tasks();
        });
        return new WorkerMetrics(
                counts[0],
                counts[1],
                stuck.present().size(),
                results.memoryUsed(),
                results.spilledBytes(),
                provisions.spilledBytes());
    }

    @Override
    protected ExecutorService reader() {
        return reader;
    }

    @Override
    protected WorkerCore core() {
        return core;
    }

    HostEffects port() {
        return port;
    }

    /** What stands for the slots in a worker that runs nothing. */
    Optional<EmptySlots> emptySlots() {
        return emptySlots;
    }

    SlotSupply supply() {
        return supply;
    }

    /** Lets something happen to the dataflow, or to the runs, while nobody else touches them. */
    @Override
    protected void locked(Runnable change) {
        supply.locked(change);
    }

    /** The dataflow may be half changed, so nothing more is begun or reported, and the node starts another host. */
    void breakDown(OutOfMemoryError cause) {
        isBroken = true;
        closing = true;
        closed = true;
        HeapReserve.backOff();
        HeapReserve.retry(() -> port.broken(cause));
    }

    public boolean isBroken() {
        return isBroken;
    }

    /** Stops the tasks of a graph and drops its results, as if it had ended. */
    public void discard(GraphId graph) {
        locked(() -> core.received(graph.value(), new ToWorker.CloseGraph()));
    }

    /** Whether the worker is being stopped for good. */
    public boolean isClosing() {
        return closing;
    }

    /** Says that the worker is about to be stopped, so that it gives its lease back. */
    public void announceClose() {
        closing = true;
    }

    /** Whether slots begin nothing any more; what they run goes on. */
    @Override
    public boolean isClosed() {
        return closed;
    }

    @Override
    public void close() {
        closing = true;
        closed = true;
        executing.close();
        slots.close();
        parked.close();
        permits.close();
        transferServer.close();
        transferClient.close();
        reader.shutdownNow();
        results.close();
        provisions.close();
    }

    /** Path-independent name for logs. */
    @Override
    public String toString() {
        return "worker " + workerId;
    }

    /** Lets a reference to the attached actor be used by callbacks of other threads. */
    void attach(WorkerShell shell, ActorRef<io.akkord.core.protocol.WorkerCommand> self) {
        port.attach(shell, self);
    }
}

package io.akkord.execution.inline;

import io.akkord.api.AkkordException;
import io.akkord.api.GraphId;
import io.akkord.core.protocol.GatewayCommand;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.worker.state.TaskRow;
import io.akkord.execution.inline.store.MemoryJournal;
import io.akkord.execution.inline.worker.InlineNetwork;
import io.akkord.execution.loop.EventLoop;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;

/** The processes of an inline cluster, and the storage that survives them. */
public final class InlineCluster implements AutoCloseable {
    /** The name of the journal among the resources that can be unavailable. */
    public static final String JOURNAL = "the journal";

    /** Where virtual time begins by default, which is a Monday. */
    public static final Instant VIRTUAL_START = Instant.parse("2001-01-01T00:00:00Z");

    /** The slots of a worker that is alone. They only limit how many tasks can block at once. */
    private static final int SLOTS_ALONE = 256;

    private static final int SLOTS_AMONG_OTHERS = 4;
    private static final int GRAPHS_AT_FULL_PACE = 16;

    final EventLoop loop;
    final ClassLoader loader;
    final InlineCodecs codecs;
    final MemoryJournal journal;
    final InlineNetwork network;
    final UnfinishedGraphs unfinished = new UnfinishedGraphs();
    final HandlesInUse handles = new HandlesInUse();
    final ThrownExceptions exceptions = new ThrownExceptions();

    /** The thread that has last given work to each running graph. */
    final Map<String, Thread> callers = new ConcurrentHashMap<>();

    final Set<GraphId> deletedNames = ConcurrentHashMap.newKeySet();

    private final Map<String, InlineWorkerHost> workers = new LinkedHashMap<>();
    private final LostCompletions lostCompletions = new LostCompletions();
    private volatile ClusterListener listener = new ClusterListener() {};
    private volatile InlineCoordinator coordinator;
    private SplittableRandom random;
    private List<String> workerNames = List.of("inline");
    private volatile boolean isConcurrent;

    /** @param isolatesWorkers as for {@link InlineNetwork} */
    public InlineCluster(EventLoop loop, ClassLoader loader, InlineCodecs codecs, boolean isolatesWorkers) {
        this.loop = loop;
        this.loader = loader;
        this.codecs = codecs;
        this.random = loop.isVirtual() ? new SplittableRandom(0) : new SplittableRandom();
        this.journal = new MemoryJournal(codecs.events(), MemoryJournal.DEFAULT_RETENTION);
        this.network = new InlineNetwork(codecs.links(), isolatesWorkers);
        this.coordinator = new InlineCoordinator(this);
        loop.slowHousekeepingBy(() -> isConcurrent ? 1 : 1 + unfinished.count() / GRAPHS_AT_FULL_PACE);
    }

    public EventLoop loop() {
        return loop;
    }

    public UnfinishedGraphs unfinished() {
        return unfinished;
    }

    public LostCompletions lostCompletions() {
        return lostCompletions;
    }

    public void listen(ClusterListener other) {
        listener = other;
        loop.interfereWith(other);
    }

    ClusterListener listener() {
        return listener;
    }

    /** Lets a seed decide the order of events and all random ids, and gives every task a thread. */
    public void useSeed(long seed) {
        loop.shuffle(seed);
        isConcurrent = true;
        synchronized (this) {
            random = new SplittableRandom(seed);
        }
    }

    /** Replaces the single worker, and gives every task a thread. */
    public void useWorkers(int count) {
        if (count < 1) {
            throw new IllegalArgumentException("the number of workers is " + count + "; give at least 1");
        }
        loop.locked(() -> {
            if (!workers.isEmpty()) {
                throw new IllegalStateException(
                        "the workers have started already; set their number before you use the session");
            }
            workerNames = IntStream.rangeClosed(1, count)
                    .mapToObj(number -> "worker-" + number)
                    .toList();
            isConcurrent = true;
        });
    }

    boolean isConcurrent() {
        return isConcurrent;
    }

    synchronized long randomLong() {
        return random.nextLong();
    }

    /** Sends a command to the present coordinator. The workers start with the first one. */
    public void tell(GatewayCommand command) {
        loop.locked(() -> {
            if (workers.isEmpty()) {
                startWorkers();
            }
            coordinator.tell(command);
        });
    }

    private void startWorkers() {
        for (String name : workerNames) {
            workers.compute(
                    name,
                    (same, old) -> old != null && old.process.isAlive()
                            ? old
                            : new InlineWorkerHost(
                                    this,
                                    loop.process(name),
                                    name.equals("inline") ? SLOTS_ALONE : SLOTS_AMONG_OTHERS));
        }
    }

    public List<String> workerNames() {
        return workerNames;
    }

    public void crashWorker(String name) {
        loop.locked(() -> Optional.ofNullable(workers.get(name)).ifPresent(worker -> worker.process.kill()));
    }

    public void crashCoordinator() {
        coordinator.process.kill();
    }

    /** Starts new processes for all that have crashed. */
    public void restart() {
        loop.locked(() -> {
            if (!coordinator.process.isAlive()) {
                coordinator = new InlineCoordinator(this);
            }
            startWorkers();
        });
    }

    /** Moves virtual time, and runs all that becomes due. Tasks that poll look at once, as a test may have changed what they look at. */
    public void advance(Duration time) {
        loop.locked(() -> workers.values().forEach(host -> host.worker.expeditePolls()));
        await(new CompletableFuture<>(), time);
    }

    /** Runs the cluster until a stage is done or the limit has passed, and then for as long as that needs no further time. */
    boolean await(CompletionStage<?> stage, Duration limit) {
        drive(stage, limit);
        loop.settle();
        return stage.toCompletableFuture().isDone();
    }

    /** Like {@link EventLoop#await}, for callers that cannot throw a checked exception. */
    public boolean drive(CompletionStage<?> stage, Duration limit) {
        try {
            return loop.await(stage, limit);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AkkordException("interrupted while waiting for a result", e);
        }
    }

    /** Returns the key of a task that is running. */
    String keyOf(TaskRow row) {
        AtomicReference<String> key = new AtomicReference<>("");
        loop.locked(() -> coordinator
                .supervisorOf(row.graphId())
                .ifPresent(live -> key.set(live.state().graph().key(row.task()))));
        return Objects.requireNonNull(key.get());
    }

    void loseAttempt(TaskRow row) {
        loop.locked(() -> coordinator.supervisorOf(row.graphId()).ifPresent(live -> live.loseAttempt(row.task())));
    }

    /** Says what the unfinished graphs wait for. */
    public String describeWaits() {
        List<String> waits = new ArrayList<>();
        loop.locked(() -> unfinished.all().stream()
                .limit(5)
                .forEach(id -> waits.add("graph " + id + " would wait forever: " + coordinator.whyWaiting(id))));
        return waits.isEmpty() ? "the session would wait forever, as no graph is running" : String.join("; ", waits);
    }

    /** Ends the unfinished graphs, so that those who wait for them are told. */
    void terminateGraphs() {
        if (loop.hasRefused()) {
            close();
            return;
        }
        loop.locked(() -> unfinished
                .all()
                .forEach(id -> tell(new GatewayCommand.ToGraph(
                        id.value(), new GraphCommand.CancelGraph("its session is closed", reply -> {})))));
        loop.settle();
    }

    @Override
    public void close() {
        loop.close();
        network.close();
    }
}

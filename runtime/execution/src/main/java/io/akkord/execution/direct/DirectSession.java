package io.akkord.execution.direct;

import io.akkord.api.Coordination;
import io.akkord.api.Graph;
import io.akkord.api.GraphFilter;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphId;
import io.akkord.api.GraphNotFoundException;
import io.akkord.api.GraphOptions;
import io.akkord.api.GraphRejectedException;
import io.akkord.api.GraphStatus;
import io.akkord.api.OpenGraph;
import io.akkord.api.Schedule;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.internal.StandingGraphs;
import io.akkord.api.internal.WorkerEnvironment;
import io.akkord.api.internal.scratch.Provisions;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Calls the operations of tasks on a pool of threads, without compiling or recording their graphs. It is only for graphs that
 * Akkord's own libraries build, because it does not copy values or merge equal tasks, and has no timers, signals, choices or calls
 * from within tasks. A graph has ended when its submission returns, and an interrupt cancels it. Safe for use by several threads.
 */
public final class DirectSession implements Session {
    private static final int PATIENCE_SECONDS = 2;

    private final Provisions provisions;
    private final WorkerEnvironment environment;
    private final ThreadPoolExecutor pool;
    private final DirectResults results;
    private final Map<GraphId, DirectGraph> submitted = new ConcurrentHashMap<>();

    /**
     * @param parent of the scratch folder
     * @param resultMemory the bytes of results above which these spill to disk
     */
    public DirectSession(Path parent, Provisions.Limits limits, long resultMemory) {
        this.provisions = new Provisions(parent, limits, bytes -> {});
        this.pool = new ThreadPoolExecutor(
                limits.slots(),
                limits.slots(),
                0,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                DirectSession::daemon);
        this.environment = new WorkerEnvironment(provisions, () -> limits.slots() - pool.getActiveCount());
        this.results = new DirectResults(provisions, resultMemory);
    }

    private static Thread daemon(Runnable work) {
        Thread thread = new Thread(work, "akkord-direct-slot");
        thread.setDaemon(true);
        return thread;
    }

    static GraphRejectedException unsupported(Object what) {
        return new GraphRejectedException(
                "a session without a node cannot run " + what + "; set akkord.directory to get a node");
    }

    @Override
    public <T> T compute(Task<T> task) {
        try (DirectGraph graph = run(task)) {
            return graph.value(StandingGraphs.VALUE);
        }
    }

    @Override
    public <T> List<T> compute(List<Task<T>> tasks) {
        return compute(Task.gather(tasks));
    }

    private DirectGraph run(Task<?> task) {
        DirectGraph graph = new DirectGraph(results, this::find);
        graph.run(task, pool, environment);
        return graph;
    }

    @Override
    public <T> GraphHandle<T> submit(Task<T> task, GraphOptions options) {
        GraphId id = options.id().orElseGet(() -> GraphId.of("g-" + UUID.randomUUID()));
        if (submitted.containsKey(id)) {
            throw unsupported("the graph " + id + " twice");
        }
        DirectGraph graph = run(task);
        submitted.put(id, graph);
        return new DirectHandle<>(id, graph, () -> graph.value(StandingGraphs.VALUE));
    }

    @Override
    public GraphHandle<Map<String, Object>> submit(Graph graph, GraphOptions options) {
        Task<?> only = graph.outputs().get(StandingGraphs.VALUE);
        if (only == null || graph.outputs().size() > 1) {
            throw unsupported("a graph with named outputs");
        }
        return attach(submit(only, options).id());
    }

    @Override
    public GraphHandle<Map<String, Object>> attach(GraphId id) {
        DirectGraph graph = find(id);
        return new DirectHandle<>(id, graph, () -> Map.of(StandingGraphs.VALUE, graph.value(StandingGraphs.VALUE)));
    }

    private DirectGraph find(GraphId id) {
        return Optional.ofNullable(submitted.get(id))
                .orElseThrow(
                        () -> new GraphNotFoundException("there is no graph " + id + "; it may have been deleted"));
    }

    @Override
    public void delete(GraphId id) {
        Optional.ofNullable(submitted.remove(id)).ifPresent(DirectGraph::close);
    }

    @Override
    public OpenGraph open(GraphOptions options) {
        throw unsupported("an open graph");
    }

    @Override
    public CompletionStage<List<GraphStatus>> graphs(GraphFilter filter) {
        throw unsupported("a listing of graphs");
    }

    @Override
    public void signal(GraphId graph, String name, Object value) {
        throw unsupported("a signal");
    }

    @Override
    public void signal(GraphId graph, String name, Object value, String idempotencyKey) {
        throw unsupported("a signal");
    }

    @Override
    public void signalWithStart(String graph, Task<?> workflow, String name, Object value, String idempotencyKey) {
        throw unsupported("a signal");
    }

    @Override
    public GraphHandle<Void> schedule(String name, Schedule times, Function<Task<Instant>, Task<?>> run) {
        throw unsupported("a schedule");
    }

    @Override
    public <T> Task<T> scatter(T value) {
        throw unsupported("a scattered value");
    }

    @Override
    public Coordination coordination() {
        throw unsupported("locks, variables, queues and events");
    }

    @Override
    public void close() {
        pool.shutdownNow().forEach(waiting -> ((Future<?>) waiting).cancel(false));
        try (provisions) {
            pool.awaitTermination(PATIENCE_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

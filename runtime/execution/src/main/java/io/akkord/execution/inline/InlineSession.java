package io.akkord.execution.inline;

import io.akkord.api.Durability;
import io.akkord.api.Graph;
import io.akkord.api.GraphFilter;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphId;
import io.akkord.api.GraphNotFoundException;
import io.akkord.api.GraphOptions;
import io.akkord.api.GraphRejectedException;
import io.akkord.api.GraphStatus;
import io.akkord.api.OpenGraph;
import io.akkord.api.Results;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.WaitTimeoutException;
import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.compiler.GraphCompiler;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.operation.OperationEncoder;
import io.akkord.execution.operation.OperationResolver;
import io.akkord.execution.operation.ProgramClasses;
import io.akkord.execution.task.TaskBodies;
import io.akkord.execution.value.ValueCodec;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Runs graphs in the caller's thread, for debugging: breakpoints hit where they are set, the order is that of the task
 * numbers, and stack traces lead to the call of {@link #compute}. Graphs are compiled, operations found and results
 * checked as on a cluster, so what cannot travel is refused here too. Nothing is journaled; deadlines, priorities and
 * placement have no effect; retries wait for their back-off in the caller's thread.
 *
 * <p>Safe for use by several threads, each of which runs its own graphs.
 */
public final class InlineSession implements Session {

    /** Name of the node in errors. */
    static final String NODE = "inline";

    private static final int REMEMBERED_GRAPHS = 100;

    private final ValueCodec codec;
    private final OperationEncoder encoder;
    private final OperationResolver resolver;
    private final Map<GraphId, InlineGraph> latest = new LinkedHashMap<>() {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<GraphId, InlineGraph> eldest) {
            return size() > REMEMBERED_GRAPHS;
        }
    };
    private int submitted;

    /** A session that finds operations where this thread and the operations themselves find their classes. */
    public InlineSession() {
        this(ProgramClasses.ofThisThread());
    }

    /** A session that finds operations by a loader. */
    public InlineSession(ClassLoader loader) {
        this.codec = new ValueCodec(AllowList.everything(), loader);
        this.encoder = new OperationEncoder(codec);
        this.resolver = new OperationResolver(AllowList.everything(), loader, codec);
    }

    @Override
    public <T> T compute(Task<T> task) {
        return Results.await(submit(task, GraphOptions.DEFAULT).result());
    }

    @Override
    public <T> List<T> compute(List<Task<T>> tasks) {
        return compute(Task.gather(tasks));
    }

    /** Interrupts the caller's thread, in which the tasks run: one that takes no notice is waited for. */
    @Override
    @SuppressWarnings("unchecked") // the task says what it returns
    public <T> T compute(Task<T> task, Duration limit) {
        InlineGraph graph = newGraph(idOf(GraphOptions.DEFAULT, "g-"), false);
        GraphSegment segment = new GraphCompiler(encoder, GraphOptions.DEFAULT)
                .extend(Graph.of(task).outputs());
        try (TimeLimit time = new TimeLimit(limit)) {
            graph.giveUpWhen(time::isOver);
            graph.run(segment, false);
            if (time.isOver()) {
                throw WaitTimeoutException.ofCall(graph.id(), limit);
            }
        }
        remember(graph);
        return new InlineHandle<>(
                        graph, outputs -> (T) outputs.values().iterator().next())
                .await();
    }

    @Override
    public <T> GraphHandle<T> submit(Task<T> task, GraphOptions options) {
        return new InlineHandle<>(run(Graph.of(task), options), outputs -> {
            @SuppressWarnings("unchecked") // the task says what it returns
            T only = (T) outputs.values().iterator().next();
            return only;
        });
    }

    @Override
    public GraphHandle<Map<String, Object>> submit(Graph graph, GraphOptions options) {
        return new InlineHandle<>(run(graph, options), outputs -> outputs);
    }

    private InlineGraph run(Graph graph, GraphOptions options) {
        GraphSegment segment = new GraphCompiler(encoder, options).extend(graph.outputs());
        GraphId id = idOf(options, "g-");
        InlineGraph known = find(id);
        if (known != null) {
            known.refusal(0, segment).ifPresent(refusal -> {
                throw new GraphRejectedException(refusal);
            });
            return known;
        }
        InlineGraph run = newGraph(id, false);
        run.run(segment, options.failFast());
        remember(run);
        return run;
    }

    private InlineGraph newGraph(GraphId id, boolean keepsAll) {
        return new InlineGraph(id, codec, new TaskBodies(resolver, codec), keepsAll);
    }

    private GraphId idOf(GraphOptions options, String prefix) {
        String id = options.id().map(GraphId::value).orElseGet(() -> prefix + nextNumber());
        boolean unmarked = options.durability() == Durability.NONE && !id.startsWith("~");
        return new GraphId(unmarked ? "~" + id : id);
    }

    private synchronized int nextNumber() {
        return ++submitted;
    }

    private synchronized @Nullable InlineGraph find(GraphId id) {
        return latest.get(id);
    }

    private synchronized void remember(InlineGraph graph) {
        latest.put(graph.id(), graph);
    }

    /** Finds one of the last hundred graphs of this session. */
    @Override
    public GraphHandle<Map<String, Object>> attach(GraphId id) {
        InlineGraph known = find(id);
        if (known == null) {
            throw new GraphNotFoundException("this session has run no graph " + id
                    + "; an inline session knows only its own last " + REMEMBERED_GRAPHS + " graphs");
        }
        return new InlineHandle<>(known, outputs -> outputs);
    }

    @Override
    public OpenGraph open(GraphOptions options) {
        GraphId id = idOf(options, "open-");
        InlineGraph known = find(id);
        InlineGraph graph = known == null ? newGraph(id, true) : known;
        remember(graph);
        return new InlineOpenGraph(graph, options, encoder);
    }

    /** Of the last hundred graphs of this session. */
    @Override
    public synchronized CompletionStage<List<GraphStatus>> graphs(GraphFilter filter) {
        return CompletableFuture.completedStage(latest.values().stream()
                .filter(graph -> !graph.id().isTransient() && graph.segmentCount() > 0)
                .map(InlineGraph::status)
                .filter(filter::accepts)
                .sorted(Comparator.comparing(GraphStatus::id))
                .toList());
    }

    /** Forgets the graphs. */
    @Override
    public synchronized void close() {
        latest.clear();
    }
}

package io.akkord.cluster.cli;

import io.akkord.actors.client.ClusterAdmin;
import io.akkord.actors.operator.LiveTasks;
import io.akkord.actors.operator.OperatorChannel;
import io.akkord.api.Coordination;
import io.akkord.api.Graph;
import io.akkord.api.GraphFilter;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphId;
import io.akkord.api.GraphNotFoundException;
import io.akkord.api.GraphOptions;
import io.akkord.api.GraphStatus;
import io.akkord.api.OpenGraph;
import io.akkord.api.Schedule;
import io.akkord.api.Session;
import io.akkord.api.Sharing;
import io.akkord.api.Task;
import io.akkord.api.TaskStatus;
import io.akkord.cluster.node.ClusterAccess;
import io.akkord.core.admin.GraphSummary;
import io.akkord.core.admin.PendingTasks;
import io.akkord.core.explain.Explanation;
import io.akkord.core.protocol.ClientReply;
import io.akkord.persistence.store.IndexUnusableException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;

/** A cluster whose graphs are what a test says. */
final class FakeCluster implements ClusterAccess, Session {

    /** One graph: its states one after the other, the last one staying, and its results. */
    static final class FakeGraph {
        private final Deque<GraphStatus> states = new ArrayDeque<>();
        private final Map<String, Object> results = new LinkedHashMap<>();
        private String cancelReason = "";

        FakeGraph state(GraphStatus.State state, int recorded, int tasks) {
            states.add(new GraphStatus(
                    new GraphId("placeholder"), state, tasks, recorded, 0, 0, 0, 0, 1, 2, Optional.empty()));
            return this;
        }

        FakeGraph result(String key, Object value) {
            results.put(key, value);
            return this;
        }

        String cancelReason() {
            return cancelReason;
        }
    }

    private final Map<String, FakeGraph> graphs = new LinkedHashMap<>();
    private boolean closed;

    FakeGraph graph(String id) {
        return graphs.computeIfAbsent(id, name -> new FakeGraph());
    }

    boolean isClosed() {
        return closed;
    }

    @Override
    public Session session() {
        return this;
    }

    @Override
    public CompletionStage<List<GraphStatus>> graphs() {
        return CompletableFuture.completedFuture(
                graphs.keySet().stream().map(this::status).toList());
    }

    /** The index is unusable, so listings ask each graph. No task runs or waits. */
    @Override
    public ClusterAdmin admin() {
        return fake(ClusterAdmin.class, (_, method, arguments) -> switch (method.getName()) {
            case "search", "searchAll" -> throw new IndexUnusableException("the catalogue is damaged", null);
            case "describe" ->
                arguments[0] instanceof List<?> all
                        ? all.stream()
                                .map(each -> GraphSummary.of((GraphStatus) each))
                                .toList()
                        : Optional.empty();
            case "tasks" ->
                new LiveTasks(fake(OperatorChannel.class, (_, _, _) -> new ClientReply.Pending(PendingTasks.NONE)));
            default -> throw new UnsupportedOperationException(method.getName());
        });
    }

    private static <T> T fake(Class<T> type, InvocationHandler answers) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, answers));
    }

    private final Map<String, Explanation> explanations = new LinkedHashMap<>();

    void explains(String task, Explanation explanation) {
        explanations.put(task, explanation);
    }

    @Override
    public CompletionStage<Explanation> explain(GraphId graph, String task) {
        Explanation known = explanations.get(task);
        return known != null
                ? CompletableFuture.completedFuture(known)
                : CompletableFuture.failedFuture(new GraphNotFoundException("graph " + graph + " has no task " + task));
    }

    private final Deque<Optional<List<String>>> leaving = new ArrayDeque<>();
    private final List<String> askedToLeave = new ArrayList<>();

    /** What the next questions after a node are answered, one after the other, the last one staying. */
    void answersLeaving(List<Optional<List<String>>> answers) {
        leaving.addAll(answers);
    }

    List<String> askedToLeave() {
        return askedToLeave;
    }

    @Override
    public CompletionStage<Optional<List<String>>> askToLeave(String node) {
        askedToLeave.add(node);
        return CompletableFuture.completedFuture(leaving.size() > 1 ? leaving.remove() : leaving.element());
    }

    private GraphStatus status(String id) {
        FakeGraph graph = graphs.get(id);
        GraphStatus now = graph.states.size() > 1 ? graph.states.remove() : graph.states.element();
        return new GraphStatus(
                new GraphId(id),
                now.state(),
                now.tasks(),
                now.recorded(),
                now.dispatched(),
                now.failed(),
                now.recomputed(),
                now.attemptsLost(),
                now.epoch(),
                now.workers(),
                now.message());
    }

    @Override
    public GraphHandle<Map<String, Object>> attach(GraphId id) {
        return new GraphHandle<>() {
            @Override
            public GraphId id() {
                return id;
            }

            @Override
            public CompletionStage<GraphStatus> status() {
                return graphs.containsKey(id.value())
                        ? CompletableFuture.completedFuture(FakeCluster.this.status(id.value()))
                        : CompletableFuture.failedFuture(new GraphNotFoundException("no graph " + id));
            }

            @Override
            public void onProgress(Consumer<GraphStatus> listener) {}

            @Override
            public CompletionStage<Map<String, Object>> result() {
                Map<String, Object> results = graphs.get(id.value()).results;
                return results.isEmpty() ? new CompletableFuture<>() : CompletableFuture.completedFuture(results);
            }

            @Override
            public CompletionStage<List<TaskStatus>> tasks() {
                return CompletableFuture.completedFuture(graphs.get(id.value()).results.keySet().stream()
                        .map(key -> new TaskStatus(key, TaskStatus.State.COMPLETED, Optional.empty()))
                        .toList());
            }

            @Override
            public CompletionStage<Object> result(String key) {
                Map<String, Object> results = graphs.get(id.value()).results;
                return results.containsKey(key)
                        ? CompletableFuture.completedFuture(results.get(key))
                        : CompletableFuture.failedFuture(new GraphNotFoundException("no result " + key));
            }

            @Override
            public CompletionStage<GraphStatus> acceptChanged(String by) {
                return CompletableFuture.completedFuture(FakeCluster.this.status(id.value()));
            }

            @Override
            public CompletionStage<GraphStatus> cancel(String reason) {
                graphs.get(id.value()).cancelReason = reason;
                return CompletableFuture.completedFuture(FakeCluster.this.status(id.value()));
            }

            @Override
            public CompletionStage<GraphStatus> retry(String by) {
                throw new UnsupportedOperationException();
            }

            @Override
            public CompletionStage<GraphStatus> reset(String step, String by) {
                throw new UnsupportedOperationException();
            }

            @Override
            public CompletionStage<List<String>> previewReset(String step) {
                throw new UnsupportedOperationException();
            }

            @Override
            public <S> CompletionStage<Optional<S>> exposed(String name, Class<S> type) {
                throw new UnsupportedOperationException();
            }

            @Override
            public CompletionStage<GraphId> trigger(String by) {
                throw new UnsupportedOperationException();
            }

            @Override
            public CompletionStage<List<GraphId>> backfill(Instant from, Instant to, String by) {
                throw new UnsupportedOperationException();
            }

            @Override
            public CompletionStage<GraphStatus> reassign(Sharing change, String by) {
                throw new UnsupportedOperationException();
            }
        };
    }

    @Override
    public <T> T compute(Task<T> task) {
        throw new UnsupportedOperationException();
    }

    @Override
    public <T> List<T> compute(List<Task<T>> tasks) {
        throw new UnsupportedOperationException();
    }

    @Override
    public <T> GraphHandle<T> submit(Task<T> task, GraphOptions options) {
        throw new UnsupportedOperationException();
    }

    @Override
    public GraphHandle<Map<String, Object>> submit(Graph graph, GraphOptions options) {
        throw new UnsupportedOperationException();
    }

    @Override
    public OpenGraph open(GraphOptions options) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<List<GraphStatus>> graphs(GraphFilter filter) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void delete(GraphId graph) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void signal(GraphId graph, String name, Object value) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void signal(GraphId graph, String name, Object value, String idempotencyKey) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void signalWithStart(String graph, Task<?> workflow, String name, Object value, String idempotencyKey) {
        throw new UnsupportedOperationException();
    }

    @Override
    public GraphHandle<Void> schedule(String name, Schedule times, Function<Task<Instant>, Task<?>> run) {
        throw new UnsupportedOperationException();
    }

    @Override
    public <T> Task<T> scatter(T value) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Coordination coordination() {
        throw new UnsupportedOperationException();
    }

    @Override
    public void close() {
        closed = true;
    }
}

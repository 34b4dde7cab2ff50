package io.akkord.cluster.node;

import io.akkord.api.Coordination;
import io.akkord.api.Graph;
import io.akkord.api.GraphFilter;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphId;
import io.akkord.api.GraphOptions;
import io.akkord.api.GraphStatus;
import io.akkord.api.OpenGraph;
import io.akkord.api.Schedule;
import io.akkord.api.Session;
import io.akkord.api.Task;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;

/** A session that ends, when it is closed, what was started for it. */
public final class OwningSession implements ForwardingSession {

    private final Supplier<Session> session;
    private final Runnable end;
    private final AtomicBoolean closed = new AtomicBoolean();

    /**
     * Makes a session of another.
     *
     * @param session asked at every call, as a node may have another one after it joined anew
     * @param end run once
     */
    public OwningSession(Supplier<Session> session, Runnable end) {
        this.session = session;
        this.end = end;
    }

    @Override
    public Session inner() {
        return session.get();
    }

    @Override
    public <T> T compute(Task<T> task) {
        return session.get().compute(task);
    }

    @Override
    public <T> List<T> compute(List<Task<T>> tasks) {
        return session.get().compute(tasks);
    }

    @Override
    public <T> T compute(Task<T> task, Duration limit) {
        return session.get().compute(task, limit);
    }

    @Override
    public <T> GraphHandle<T> submit(Task<T> task, GraphOptions options) {
        return noted(session.get().submit(task, options));
    }

    @Override
    public GraphHandle<Map<String, Object>> submit(Graph graph, GraphOptions options) {
        return noted(session.get().submit(graph, options));
    }

    @Override
    public GraphHandle<Map<String, Object>> attach(GraphId id) {
        return session.get().attach(id);
    }

    @Override
    public <T> Task<T> publish(String name, Task<T> task) {
        return session.get().publish(name, task);
    }

    @Override
    public boolean patched(String change) {
        return session.get().patched(change);
    }

    @Override
    public Instant now() {
        return session.get().now();
    }

    @Override
    public UUID randomUUID() {
        return session.get().randomUUID();
    }

    @Override
    public OpenGraph open(GraphOptions options) {
        OpenGraph graph = session.get().open(options);
        SubmittedGraphs.add(graph.id());
        return graph;
    }

    @Override
    public CompletionStage<List<GraphStatus>> graphs(GraphFilter filter) {
        return session.get().graphs(filter);
    }

    @Override
    public void delete(GraphId graph) {
        session.get().delete(graph);
    }

    @Override
    public void signal(GraphId graph, String name, Object value) {
        session.get().signal(graph, name, value);
    }

    @Override
    public void signal(GraphId graph, String name, Object value, String idempotencyKey) {
        session.get().signal(graph, name, value, idempotencyKey);
    }

    @Override
    public void signalWithStart(String graph, Task<?> workflow, String name, Object value, String idempotencyKey) {
        session.get().signalWithStart(graph, workflow, name, value, idempotencyKey);
    }

    @Override
    public <T> T continueAsNew(Task<T> next) {
        return session.get().continueAsNew(next);
    }

    @Override
    public GraphHandle<Void> schedule(String name, Schedule times, Function<Task<Instant>, Task<?>> run) {
        return session.get().schedule(name, times, run);
    }

    @Override
    public <T> Task<T> scatter(T value) {
        return session.get().scatter(value);
    }

    @Override
    public Coordination coordination() {
        return session.get().coordination();
    }

    private static <T> GraphHandle<T> noted(GraphHandle<T> handle) {
        SubmittedGraphs.add(handle.id());
        return handle;
    }

    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            end.run();
        }
    }
}

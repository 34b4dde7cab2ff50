package io.akkord.execution.client;

import io.akkord.api.Graph;
import io.akkord.api.GraphFilter;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphId;
import io.akkord.api.GraphOptions;
import io.akkord.api.GraphRejectedException;
import io.akkord.api.GraphStatus;
import io.akkord.api.OpenGraph;
import io.akkord.api.Results;
import io.akkord.api.Schedule;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.internal.ClusterFeature;
import io.akkord.api.internal.RuntimeSession;
import io.akkord.core.await.OutsideValues;
import io.akkord.core.await.ScheduleState;
import io.akkord.core.graph.ClusterVersion;
import io.akkord.core.graph.ProgramCode;
import io.akkord.core.graph.compiler.ValueEncoder;
import io.akkord.execution.operation.OperationEncoder;
import io.akkord.execution.value.ValueCodec;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/** What every session does through the gateways of its cluster. */
public abstract class ClientSession implements Session, RuntimeSession {
    private final GatewayClient gateway;
    private final ValueCodec codec;
    private final GraphStarter graphs;
    private final GraphRequests requests;

    protected ClientSession(GatewayClient gateway, ResultTransfer transfer, ValueCodec codec) {
        Submitter submitter = new Submitter(gateway);
        this.gateway = gateway;
        this.codec = codec;
        this.graphs = new GraphStarter(
                gateway, codec, this::graphEncoder, new ResultFetcher(gateway, transfer, codec), submitter);
        this.requests = new GraphRequests(this, gateway, submitter);
    }

    /** Returns the encoder for a new graph that uses at most this cluster version. */
    protected abstract ValueEncoder graphEncoder(int atMost);

    /** Whether the caller is a task that holds a slot of this session's own worker. */
    protected abstract boolean isInTask();

    protected final OperationEncoder encoder(ProgramCode program, int atMost) {
        int known = Math.min(atMost, Results.await(gateway.version().current()));
        return new OperationEncoder(codec.forCluster(known), program.reading(known), gateway.version());
    }

    private OperationEncoder encoder() {
        return encoder(ProgramCode.NONE, ClusterVersion.NEWEST);
    }

    protected final ProgramCode programOf(GraphId graph) {
        return graphs.programOf(graph.value());
    }

    /** Cancels the graphs whose callers wait in {@code compute}, and completes when that is recorded or cannot be for now. */
    protected final CompletionStage<Void> cancelCalls() {
        return graphs.endCalls();
    }

    /** A task of this node would keep the slot that a graph of its own may need: it gets one only for what its graph refuses. */
    @Override
    public <T> T compute(Task<T> task) {
        return inOwnGraph(own -> own.compute(task), () -> graphs.compute(task));
    }

    private <T> T inOwnGraph(Function<Session, T> call, Supplier<T> otherwise) {
        if (!isInTask()) {
            return otherwise.get();
        }
        try {
            return call.apply(Session.current());
        } catch (GraphRejectedException unfit) {
            return otherwise.get();
        }
    }

    @Override
    public <T> T compute(Task<T> task, Duration limit) {

        return inOwnGraph(own -> own.compute(task, limit), () -> graphs.compute(task, limit));
    }

    @Override
    public <T> List<T> compute(List<Task<T>> tasks) {
        return compute(Task.gather(tasks));
    }

    @Override
    public <T> GraphHandle<T> submit(Task<T> task, GraphOptions options) {
        return graphs.submit(task, options);
    }

    @Override
    public GraphHandle<Map<String, Object>> submit(Graph graph, GraphOptions options) {
        return graphs.submit(graph, options);
    }

    @Override
    public GraphHandle<Map<String, Object>> attach(GraphId id) {
        return graphs.attach(id);
    }

    @Override
    public OpenGraph open(GraphOptions options) {
        return graphs.open(options);
    }

    @Override
    public void delete(GraphId graph) {
        requests.delete(graph);
    }

    @Override
    public void signal(GraphId graph, String name, Object value) {
        requests.signal(graph, gateway.runtime().unique(), name, value, encoder());
    }

    @Override
    public void signal(GraphId graph, String name, Object value, String idempotencyKey) {
        requests.signal(graph, OutsideValues.signalId(name, idempotencyKey), name, value, encoder());
    }

    @Override
    public GraphHandle<Void> schedule(String name, Schedule times, Function<Task<Instant>, Task<?>> run) {
        return requests.schedule(name, times, ScheduleState.compile(run, graphEncoder(ClusterVersion.NEWEST)));
    }

    @Override
    public <T> Task<T> scatter(T value) {
        return requests.scatter(value, encoder());
    }

    @Override
    public CompletionStage<List<GraphStatus>> graphs(GraphFilter filter) {
        return gateway.forUser(new GraphSearch(gateway, filter).behind(""));
    }

    @Override
    public Session unrecorded() {
        return this;
    }

    @Override
    public boolean supports(ClusterFeature feature) {
        return Results.await(gateway.version().supports(feature));
    }
}

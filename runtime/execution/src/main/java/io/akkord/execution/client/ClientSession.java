package io.akkord.execution.client;

import io.akkord.api.Graph;
import io.akkord.api.GraphFilter;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphId;
import io.akkord.api.GraphOptions;
import io.akkord.api.GraphRejectedException;
import io.akkord.api.GraphStatus;
import io.akkord.api.OpenGraph;
import io.akkord.api.Operation;
import io.akkord.api.Schedule;
import io.akkord.api.Session;
import io.akkord.api.Sharing;
import io.akkord.api.Task;
import io.akkord.api.internal.ApplicationTransaction;
import io.akkord.api.internal.RuntimeSession;
import io.akkord.api.internal.StandingGraphs;
import io.akkord.api.internal.bytes.PackedWriter;
import io.akkord.core.await.ScheduleState;
import io.akkord.core.graph.CodeFingerprint;
import io.akkord.core.graph.Conventions;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.graph.ProgramCode;
import io.akkord.core.graph.compiler.ValueEncoder;
import io.akkord.core.packed.Sha256;
import io.akkord.execution.call.ProgramCalls;
import io.akkord.execution.call.WorkflowThreads;
import io.akkord.execution.operation.OperationEncoder;
import io.akkord.execution.operation.Snapshots;
import io.akkord.execution.value.ValueCodec;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/** What every session does through the gateways of its cluster. */
public abstract class ClientSession implements Session, RuntimeSession {
    private final GatewayClient gateway;
    private final ValueCodec codec;
    private final SharingDefaults sharing;
    private final GraphStarter graphs;
    private final GraphRequests requests;

    @SuppressWarnings("this-escape")
    protected ClientSession(GatewayClient gateway, ResultTransfer transfer, ValueCodec codec) {
        Submitter submitter = new Submitter(gateway);
        this.gateway = gateway;
        this.codec = codec;
        Snapshots.use(codec);
        this.sharing = new SharingDefaults(gateway, this::isInTask);
        this.graphs = new GraphStarter(
                gateway, codec, this::graphEncoder, new ResultFetcher(gateway, transfer, codec), submitter, sharing);
        this.requests = new GraphRequests(this, gateway, submitter, sharing);
    }

    /** Sets the values of graphs that get them neither from their options, nor from a view, nor from a parent. */
    public final void shareByDefault(Sharing values) {
        sharing.configure(values);
    }

    @Override
    public final Sharing sharing() {
        return sharing.chosen();
    }

    /** Returns the encoder of a new graph, which writes values as a graph with these conventions has them. */
    protected abstract ValueEncoder graphEncoder(Conventions values);

    /** Whether the caller is a task that holds a slot of this session's own worker. */
    protected abstract boolean isInTask();

    protected final OperationEncoder encoder(ProgramCode program, Conventions values) {
        return new OperationEncoder(codec.forGraph(values), program.following(Conventions.DEFAULT));
    }

    private OperationEncoder encoder() {
        return encoder(ProgramCode.NONE, Conventions.DEFAULT);
    }

    protected final ProgramCode programOf(GraphId graph) {
        return graphs.programOf(graph.value());
    }

    /** Cancels the graphs whose callers wait in {@code compute}, and completes when that is recorded or cannot be for now. */
    protected final CompletionStage<Void> cancelCalls() {
        return graphs.endCalls();
    }

    /** A task of this node would keep the slot that a graph of its own may need, so it gets one only for harmless work that its graph refuses. */
    @Override
    public <T> T compute(Task<T> task) {
        return inOwnGraph(task, own -> own.compute(task), () -> graphs.compute(task));
    }

    private <T> T inOwnGraph(Task<T> task, Function<Session, T> call, Supplier<T> otherwise) {
        if (!isInTask()) {
            refuseHelperThread(() -> ProgramCalls.mayAct(List.of(task)));
            return otherwise.get();
        }
        try {
            return call.apply(Session.current());
        } catch (GraphRejectedException unfit) {
            if (workflow().isPresent() && ProgramCalls.mayAct(List.of(task))) {
                throw unfit;
            }
            return otherwise.get();
        }
    }

    /** Returns the calls of the workflow method that this thread runs, which must record whatever has consequences. */
    private Optional<ProgramCalls> workflow() {
        return isInTask() ? ProgramCalls.ofCurrentTask() : Optional.empty();
    }

    /** Returns the session that must record an action instead of this one. */
    private Optional<Session> recording() {
        refuseHelperThread(() -> true);
        return workflow().map(ProgramCalls::session);
    }

    private static void refuseHelperThread(BooleanSupplier hasConsequences) {
        if (WorkflowThreads.isHelper() && hasConsequences.getAsBoolean()) {
            throw new IllegalStateException(
                    "a workflow method makes this call from another thread, such as one of a parallel stream, where it cannot be"
                            + " recorded and a replay would repeat it; make it in the method's own thread, and pass tasks to compute as a list to run them concurrently");
        }
    }

    @Override
    public <T> T compute(Task<T> task, Duration limit) {
        return inOwnGraph(task, own -> own.compute(task, limit), () -> graphs.compute(task, limit));
    }

    @Override
    public <T> List<T> compute(List<Task<T>> tasks) {
        return compute(Task.gather(tasks));
    }

    @Override
    public <T> GraphHandle<T> submit(Task<T> task, GraphOptions options) {
        if (options.id().filter(id -> StandingGraphs.isEntity(id.value())).isPresent()
                && workflow().isPresent()) {
            // The caller is about to wait for the entity, which needs its slot.
            return Session.current().submit(task, options);
        }
        return submit(Graph.of(task), options, GraphStarter::only);
    }

    @Override
    public GraphHandle<Map<String, Object>> submit(Graph graph, GraphOptions options) {
        return submit(graph, options, outputs -> outputs);
    }

    private <T> GraphHandle<T> submit(Graph graph, GraphOptions options, Function<Map<String, Object>, T> shape) {
        refuseHelperThread(() ->
                options.id().isPresent() || ProgramCalls.mayAct(graph.outputs().values()));
        ProgramCalls workflow =
                workflow().filter(any -> !GraphStarter.isRequestToStream(graph)).orElse(null);
        return workflow == null
                ? graphs.submit(graph, options, shape)
                : workflow.submit(
                        graph, options, named -> graphs.submit(graph, named, shape), id -> graphs.attach(id, shape));
    }

    @Override
    public GraphHandle<Map<String, Object>> attach(GraphId id) {
        return graphs.attach(id, outputs -> outputs);
    }

    /** A replay finds a named graph again, with the tasks that it has been given. */
    @Override
    public OpenGraph open(GraphOptions options) {
        Optional<ProgramCalls> workflow = options.id().isPresent() ? Optional.empty() : workflow();
        boolean isOfHelper = options.id().isEmpty() && WorkflowThreads.isHelper();
        return graphs.open(options, task -> {
            if (isOfHelper) {
                refuseHelperThread(() -> ProgramCalls.mayAct(List.of(task)));
            }
            workflow.ifPresent(calls -> calls.refuseEffects(task, "added to an unnamed open graph"));
        });
    }

    @Override
    public void delete(GraphId graph) {
        recording().ifPresentOrElse(own -> own.delete(graph), () -> requests.delete(graph));
    }

    @Override
    public void signal(GraphId graph, String name, Object value) {
        recording()
                .ifPresentOrElse(
                        own -> own.signal(graph, name, value),
                        () -> requests.signal(graph, Optional.empty(), name, value, encoder()));
    }

    @Override
    public void signal(GraphId graph, String name, Object value, String idempotencyKey) {
        recording()
                .ifPresentOrElse(
                        own -> own.signal(graph, name, value, idempotencyKey),
                        () -> requests.signal(graph, Optional.of(idempotencyKey), name, value, encoder()));
    }

    @Override
    public void signalWithStart(String graph, Task<?> workflow, String name, Object value, String idempotencyKey) {
        recording()
                .ifPresentOrElse(
                        own -> own.signalWithStart(graph, workflow, name, value, idempotencyKey),
                        () -> requests.signalWithStart(
                                GraphId.of(graph),
                                workflow,
                                idempotencyKey,
                                name,
                                value,
                                graphEncoder(Conventions.DEFAULT)));
    }

    @Override
    public void submitInTransaction(ApplicationTransaction transaction, Task<?> task, GraphOptions options) {
        refuseHelperThread(() -> true);
        graphs.submitInTransaction(transaction, task, options);
    }

    @Override
    public void signalInTransaction(
            ApplicationTransaction transaction, GraphId graph, String name, Object value, String key) {
        refuseHelperThread(() -> true);
        requests.signalInTransaction(transaction, graph, key, name, value, encoder());
    }

    @Override
    public <T> T continueAsNew(Task<T> next) {
        return isInTask() ? Session.current().continueAsNew(next) : Session.super.continueAsNew(next);
    }

    @Override
    public <T> Task<T> publish(String name, Task<T> task) {
        return recording().map(own -> own.publish(name, task)).orElseGet(() -> Session.super.publish(name, task));
    }

    @Override
    public GraphHandle<Void> schedule(String name, Schedule times, Function<Task<Instant>, Task<?>> run) {
        return recording()
                .map(own -> own.schedule(name, times, run))
                .orElseGet(() ->
                        requests.schedule(name, times, ScheduleState.compile(run, graphEncoder(Conventions.DEFAULT))));
    }

    @Override
    public <T> Task<T> scatter(T value) {
        return workflow()
                .map(calls -> calls.session().scatter(value))
                .orElseGet(() -> requests.scatter(value, encoder()));
    }

    @Override
    public Instant now() {
        return workflow().map(calls -> calls.session().now()).orElseGet(this::readClock);
    }

    protected Instant readClock() {
        return Instant.now();
    }

    @Override
    public UUID randomUUID() {
        return workflow().map(calls -> calls.session().randomUUID()).orElseGet(UUID::randomUUID);
    }

    @Override
    public boolean patched(String change) {
        return isInTask() ? Session.current().patched(change) : Session.super.patched(change);
    }

    @Override
    public CompletionStage<List<GraphStatus>> graphs(GraphFilter filter) {
        return gateway.forUser(new GraphSearch(gateway, filter).behind(""));
    }

    @Override
    public Session unrecorded() {
        return isInTask() ? RuntimeSession.of(Session.current()).unrecorded() : this;
    }

    @Override
    public long digest(Operation method, List<Object> arguments) {
        OperationEncoder encoder = encoder();
        OperationSpec spec = encoder.operation(method, Task.Kind.METHOD);
        String name = spec.lambda() && CodeFingerprint.is(spec.fingerprint())
                ? "lambda " + CodeFingerprint.identity(spec.fingerprint())
                : spec.methodName();
        PackedWriter call = new PackedWriter().text(name).bytes(spec.captured());
        arguments.forEach(argument -> call.bytes(encoder.value(argument, () -> "the argument")));
        return Sha256.prefix(call.toBytes());
    }

    @Override
    public long fingerprint(Operation function) {
        return encoder().operation(function, Task.Kind.METHOD).fingerprint();
    }
}

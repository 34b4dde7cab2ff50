package io.akkord.execution.call;

import io.akkord.api.Coordination;
import io.akkord.api.Durability;
import io.akkord.api.Graph;
import io.akkord.api.GraphFilter;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphId;
import io.akkord.api.GraphOptions;
import io.akkord.api.GraphRejectedException;
import io.akkord.api.GraphStatus;
import io.akkord.api.OpenGraph;
import io.akkord.api.Operation;
import io.akkord.api.Results;
import io.akkord.api.Schedule;
import io.akkord.api.Session;
import io.akkord.api.Step;
import io.akkord.api.Task;
import io.akkord.api.TaskFailedException;
import io.akkord.api.internal.ApiAccess;
import io.akkord.api.internal.ApplicationTransaction;
import io.akkord.api.internal.Awaited;
import io.akkord.api.internal.CurrentSession;
import io.akkord.api.internal.RuntimeSession;
import io.akkord.api.internal.StandingGraphs;
import io.akkord.api.internal.TaskSearch;
import io.akkord.api.internal.WorkflowSession;
import io.akkord.api.internal.memory.OutOfMemory;
import io.akkord.api.internal.reference.UnreadableClassError;
import io.akkord.api.internal.view.SessionView;
import io.akkord.core.message.Deviation;
import io.akkord.execution.code.GraphCode;
import io.akkord.execution.task.Failures;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** {@link Session#current()} for one run of a body, from its first line to its last; for the thread that made it. */
public final class BodySession implements Session, RuntimeSession, WorkflowSession {

    /** The user's function with its arguments. */
    public interface Code {
        @Nullable
        Object run() throws Throwable;
    }

    private final OwnGraph own;
    private final Caller caller;
    private final Actions actions;
    private final SagaCalls sagas;
    private final ProgramCalls programCalls;
    private final Observations observations;
    private final boolean isOfEarlierRelease;
    private final Supplier<Session> outerSessions;

    private @Nullable Session outer;
    private int openSagas;

    /**
     * @param task number of the body's task
     * @param outer gives the session for all that lies outside its graph; asked once at most
     */
    public BodySession(int task, GraphCode code, OwnGraph graph, Supplier<Session> outer) {
        this.own = graph;
        this.caller = new Caller(task, code, graph);
        this.actions = new Actions(caller, graph);
        this.observations = new Observations(caller, code.codec());
        this.isOfEarlierRelease = code.codec().conventions().storedBy().isPresent();
        this.outerSessions = outer;
        this.programCalls = new ProgramCalls(this, actions);
        this.sagas = new SagaCalls(caller, graph, this::outer);
    }

    private synchronized Session outer() {
        if (outer == null) {
            outer = SessionView.below(outerSessions.get(), graph());
        }
        return outer;
    }

    /** Runs the body with this as its session, where its calls are answered in the same thread. */
    public @Nullable Object run(Code body) throws Throwable {
        try {
            return CurrentSession.bind(() -> this).call(() -> {
                Object result = body.run();
                requireMayReturn();
                return result;
            });
        } catch (TaskFailedException thrown) {
            throw caller.failure(thrown);
        } finally {
            caller.end();
        }
    }

    /** Returns if the body has repeated the binding calls of its earlier tries. */
    public void requireMayReturn() {
        caller.replay().ifPresent(replay -> replay.end("returns", Deviation.RETURNS));
    }

    /** Returns if the body has also come as far as an earlier try that waited. */
    public void requireMayThrow(Throwable thrown) {
        Deviation how = thrown instanceof LinkageError ? Deviation.LACKS_CODE : Deviation.THROWS;
        caller.replay()
                .ifPresent(replay -> replay.end("throws " + Failures.of(thrown).summary(), how));
    }

    /** Asks the graph what it would say if the body departed from its earlier tries at this point. */
    public void requireMayGoOn(String instead, Deviation how) {
        caller.replay().ifPresent(replay -> replay.end(instead, how));
    }

    /** Whether earlier tries have made calls that this run has neither repeated nor been allowed to leave out. */
    public boolean hasUnrepeatedCalls() {
        return caller.replay().filter(Replay::hasSkipped).isPresent();
    }

    /** Whether the latest call is a timer that has taken the place of a recorded one with another length. */
    public boolean hasJustChangedTimer() {
        return caller.replay().filter(Replay::hasJustChangedTimer).isPresent();
    }

    /** Returns the graph that the body belongs to. */
    public GraphId graph() {
        return own.id();
    }

    boolean isDeclared() {
        return own.isDeclared();
    }

    ProgramCalls programCalls() {
        return programCalls;
    }

    Caller caller() {
        return caller;
    }

    @Override
    public <T> T compute(Task<T> task) {
        return caller.compute(task);
    }

    @Override
    public <T> T compute(Task<T> task, Duration limit) {
        return caller.compute(task, limit);
    }

    @Override
    public <T> List<T> compute(List<Task<T>> tasks) {
        return compute(Task.gather(tasks));
    }

    @Override
    @SuppressWarnings("unchecked") // the task says what it returns
    public <T> GraphHandle<T> submit(Task<T> task, GraphOptions options) {
        return submit(Graph.of(task), options, outputs ->
                (T) outputs.values().iterator().next());
    }

    @Override
    public GraphHandle<Map<String, Object>> submit(Graph graph, GraphOptions options) {
        return submit(graph, options, outputs -> outputs);
    }

    private <T> GraphHandle<T> submit(Graph graph, GraphOptions options, Function<Map<String, Object>, T> shape) {
        if (options.id().isPresent()) {
            GraphId id = options.id().get();
            GraphId child = options.durability() == Durability.NONE && !id.isTransient() ? new GraphId("~" + id) : id;
            if (child.isTransient()) {
                refuseEffects(graph.outputs().values(), "submitted with Durability.NONE");
            }
            List<String> outputs = List.copyOf(graph.outputs().keySet());
            actions.submit(child, outputs, () -> outer().submit(graph, options), () -> outer().attach(child));
            return new OtherGraphHandle<>(actions, child, this::outer, () -> outputs, shape);
        }
        if (!options.equals(GraphOptions.DEFAULT)) {
            throw new GraphRejectedException(
                    "unnamed work that a task submits joins the task's own graph and cannot have " + options
                            + "; give it a name with withId");
        }
        Call call = caller.submit(Outputs.asOne(graph.outputs().values())).call();
        return new SubmissionHandle<>(
                caller, this::outer, call, List.copyOf(graph.outputs().keySet()), shape);
    }

    /** Whether the body is a workflow method whose calls a replay must find again. A step may be repeated as a whole. */
    boolean recordsAllCalls() {
        return !own.isEffect()
                && caller.replay()
                        .filter(replay -> !replay.isBehindFormerRelease())
                        .isPresent();
    }

    /** Throws if a workflow method is about to start effects in a way that is not recorded. */
    void refuseEffects(Collection<? extends Task<?>> tasks, String how) {
        if (recordsAllCalls()
                && !own.id().isTransient()
                && tasks.stream()
                        .anyMatch(task -> !TaskSearch.find(
                                        task, each -> each.options().effect())
                                .isEmpty())) {
            throw new GraphRejectedException(
                    "effects that are " + how
                            + " cannot be recorded as calls of this workflow, so a replay would repeat them; pass them to Session.current().compute");
        }
    }

    @Override
    public GraphHandle<Map<String, Object>> attach(GraphId id) {
        OutputNames graph = (OutputNames) outer().attach(id);
        Supplier<List<String>> names = () -> caller.draw("outputs " + id, () -> Results.await(graph.outputNames()));
        return new OtherGraphHandle<>(actions, id, this::outer, names, outputs -> outputs);
    }

    @Override
    public OpenGraph open(GraphOptions options) {
        throw new GraphRejectedException(
                "a task cannot open a graph, because it would occupy its slot while it waits for the"
                        + " futures; use submit(task), which adds to the task's own graph");
    }

    @Override
    public CompletionStage<List<GraphStatus>> graphs(GraphFilter filter) {
        return outer().graphs(filter);
    }

    @Override
    public void delete(GraphId other) {
        actions.on(other, "delete", () -> outer().delete(other));
    }

    @Override
    public void signal(GraphId other, String name, Object value) {
        actions.signal(
                other,
                name,
                value,
                key -> key.ifPresentOrElse(
                        unique -> outer().signal(other, name, value, unique),
                        () -> outer().signal(other, name, value)));
    }

    @Override
    public void signal(GraphId other, String name, Object value, String idempotencyKey) {
        // The key alone says which signal it is, also for a replay.
        actions.signal(other, name, idempotencyKey, unique -> outer().signal(other, name, value, idempotencyKey));
    }

    @Override
    public void signalWithStart(String graph, Task<?> workflow, String name, Object value, String idempotencyKey) {
        actions.signal(
                GraphId.of(graph),
                name,
                idempotencyKey,
                unique -> outer().signalWithStart(graph, workflow, name, value, idempotencyKey));
    }

    @Override
    public <T> T continueAsNew(Task<T> next) {
        if (openSagas > 0) {
            throw new GraphRejectedException(
                    "a workflow cannot continue as a new run inside of a saga, whose undos the new run would not have; call continueAsNew after Saga.run has returned");
        }
        throw RunEnd.record(caller, own, next);
    }

    @Override
    public <T> Task<T> publish(String name, Task<T> task) {
        Task<T> published = published(name);
        actions.on(
                ((Awaited.Result) ApiAccess.INSTANCE.awaited(published).orElseThrow()).graph(),
                "publish",
                () -> outer().publish(name, task));
        return published;
    }

    @Override
    @SuppressWarnings("NullAway") // a schedule has no result
    public GraphHandle<Void> schedule(String name, Schedule times, Function<Task<Instant>, Task<?>> run) {
        GraphId id = GraphId.of(name);
        actions.on(id, "schedule", () -> outer().schedule(name, times, run));
        return new OtherGraphHandle<>(actions, id, this::outer, () -> List.of(StandingGraphs.VALUE), outputs -> null);
    }

    @Override
    public <T> Task<T> scatter(T value) {
        return outer().scatter(value);
    }

    @Override
    public Instant now() {
        return caller.draw(Draws.CLOCK, own::now);
    }

    @Override
    public UUID randomUUID() {
        return UUID.fromString(caller.draw(Draws.RANDOM, () -> own.randomUUID().toString()));
    }

    @Override
    public void expose(String name, Object value) {
        caller.expose(name, value);
    }

    @Override
    public boolean patched(String change) {
        caller.requireRunning();
        return caller.naming().replay().isPatched(change);
    }

    @Override
    public Coordination coordination() {
        return outer().coordination();
    }

    @Override
    public void beginSaga() {
        openSagas++;
    }

    @Override
    public boolean isReplayedAfter(Throwable thrown) {
        return thrown instanceof UnreadableClassError
                || (own.isDeclared() && own.survivesExhaustion() && OutOfMemory.isOfHeap(thrown))
                || (own.isDeclared() && thrown instanceof LinkageError);
    }

    @Override
    public void endSaga() {
        openSagas--;
    }

    @Override
    public <T> Step<T> startStep(Task<T> step, Task<?> action) {
        return sagas.start(step, action);
    }

    @Override
    public List<Started> settle(List<Step<?>> steps) {
        return sagas.settle(steps);
    }

    @Override
    public void undo(Task<?> undo) {
        sagas.undo(undo);
    }

    @Override
    public void commit() {
        sagas.commit();
    }

    @Override
    public <T extends @Nullable Object> T shield(Supplier<T> code) {
        return caller.shield(code);
    }

    @Override
    public void answer(String key, Object reply) {
        caller.requireRunning();
        caller.naming().recordValues();
        caller.expose(key, reply);
    }

    @Override
    public boolean isUnwanted() {
        if (!own.isEffect()) {
            throw new IllegalStateException(
                    "only an effect can ask whether it was cancelled; a workflow method gets a GraphCancelledException instead");
        }
        return own.isUnwanted();
    }

    @Override
    public Session unrecorded() {
        return outer();
    }

    @Override
    public <T> T recorded(String kind, Supplier<T> fresh) {
        return observations.draw(kind, fresh);
    }

    @Override
    public boolean recordsCollections() {
        return observations.areOfWholeHistory();
    }

    @Override
    public boolean mayAdd(String change) {
        return !isOfEarlierRelease
                || caller.replay().map(replay -> replay.isPatched(change)).orElse(true);
    }

    /** Does nothing: the session ends with its task. */
    @Override
    public void close() {}

    @Override
    public void submitInTransaction(ApplicationTransaction transaction, Task<?> task, GraphOptions options) {
        RuntimeSession.of(outer()).submitInTransaction(transaction, task, options);
    }

    @Override
    public void signalInTransaction(
            ApplicationTransaction transaction, GraphId graph, String name, Object value, String key) {
        RuntimeSession.of(outer()).signalInTransaction(transaction, graph, name, value, key);
    }

    @Override
    public long digest(Operation method, List<Object> arguments) {
        return RuntimeSession.of(outer()).digest(method, arguments);
    }

    @Override
    public long fingerprint(Operation function) {
        return RuntimeSession.of(outer()).fingerprint(function);
    }
}

package io.akkord.execution.call;

import io.akkord.api.AkkordException;
import io.akkord.api.CurrentSession;
import io.akkord.api.Graph;
import io.akkord.api.GraphFilter;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphId;
import io.akkord.api.GraphOptions;
import io.akkord.api.GraphRejectedException;
import io.akkord.api.GraphStatus;
import io.akkord.api.OpenGraph;
import io.akkord.api.Schedule;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.TaskFailedException;
import io.akkord.core.graph.CallId;
import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.graph.SegmentCodec;
import io.akkord.core.graph.compiler.GraphCompiler;
import io.akkord.core.graph.growth.Growth;
import io.akkord.execution.operation.OperationEncoder;
import io.akkord.execution.value.ValueCodec;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** {@link Session#current()} for one run of a body, from its first line to its last; for the thread that made it. */
public final class BodySession implements Session {

    /** The graph of the body. */
    public interface Callee {

        /** The value of the only output of an encoded segment, when it is there; throws as {@link Session#compute(Task)} does. */
        @Nullable
        Object answer(CallId call, byte[] tasks);
    }

    /** The user's function with its arguments. */
    public interface Code {
        @Nullable
        Object run() throws Throwable;
    }

    private final Thread owner = Thread.currentThread();
    private final int caller;
    private final ValueCodec codec;
    private final Callee graph;
    private final Supplier<Session> outerSessions;
    private final Map<CallId, Integer> asked = new HashMap<>();
    private @Nullable TaskFailedException lastFailure;
    private @Nullable Session outer;
    private boolean ended;

    /** For a body that reaches nothing but its own graph. */
    public BodySession(int caller, ValueCodec codec, Callee graph) {
        this(caller, codec, graph, () -> {
            throw noOtherGraph();
        });
    }

    /**
     * @param caller number of the body's task
     * @param outer gives the session for all that lies outside its graph; asked once at most
     */
    public BodySession(int caller, ValueCodec codec, Callee graph, Supplier<Session> outer) {
        this.caller = caller;
        this.codec = codec;
        this.graph = graph;
        this.outerSessions = outer;
    }

    private synchronized Session outer() {
        if (outer == null) {
            outer = outerSessions.get();
        }
        return outer;
    }

    /** Runs the body with this as its session, where its calls are answered in the same thread. */
    public @Nullable Object run(Code body) throws Throwable {
        try (CurrentSession bound = CurrentSession.bind(() -> this)) {
            return body.run();
        } catch (TaskFailedException thrown) {
            throw failure(thrown);
        } finally {
            end();
        }
    }

    @Override
    @SuppressWarnings({"unchecked", "NullAway"}) // the task says what it returns, which may be null
    public <T> T compute(Task<T> task) {
        if (!owner.equals(Thread.currentThread()) || ended) {
            throw new IllegalStateException(
                    "Session.current() is for the thread of its task, while that runs; to have several"
                            + " tasks computed at once, give them to compute as a list");
        }
        if (owner.isInterrupted()) {
            throw new AkkordException("interrupted while waiting for a result", new InterruptedException());
        }
        GraphSegment segment =
                new GraphCompiler(new OperationEncoder(codec), GraphOptions.DEFAULT).extend(Map.of("", task));
        byte[] tasks = SegmentCodec.encode(segment);
        if (tasks.length > Growth.MOST_BYTES) {
            throw new GraphRejectedException("the tasks take " + tasks.length
                    + " bytes with their literals, and a task can add at" + " most " + Growth.MOST_BYTES
                    + " at once; compute fewer at a time, or pass large values on by flatMap");
        }
        try {
            return (T) graph.answer(idOf(segment), tasks);
        } catch (TaskFailedException failure) {
            lastFailure = failure;
            throw failure;
        }
    }

    /** A call stays the same when changed code is accepted; but the name of a lambda may then be that of another one. */
    private CallId idOf(GraphSegment segment) {
        List<OperationSpec> byName = segment.operationTable().stream()
                .map(spec -> spec.lambda() ? spec : spec.withFingerprint(0))
                .toList();
        ByteBuffer hash = sha256(SegmentCodec.encode(segment.withOperationTable(byName)));
        CallId first = new CallId(caller, hash.getLong(), hash.getLong(), 0);
        return new CallId(caller, first.high(), first.low(), asked.merge(first, 1, Integer::sum) - 1);
    }

    private static ByteBuffer sha256(byte[] bytes) {
        try {
            return ByteBuffer.wrap(MessageDigest.getInstance("SHA-256").digest(bytes));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }

    /** The body has returned or thrown. */
    void end() {
        ended = true;
    }

    /** What the task fails with if its body throws this: a failure that it only lets pass stays as it was, however deep. */
    Throwable failure(Throwable thrown) {
        return thrown.equals(lastFailure) ? Objects.requireNonNullElse(thrown.getCause(), thrown) : thrown;
    }

    @Override
    public <T> List<T> compute(List<Task<T>> tasks) {
        return compute(Task.gather(tasks));
    }

    @Override
    public <T> GraphHandle<T> submit(Task<T> task, GraphOptions options) {
        throw noOtherGraph();
    }

    @Override
    public GraphHandle<Map<String, Object>> submit(Graph other, GraphOptions options) {
        throw noOtherGraph();
    }

    @Override
    public GraphHandle<Map<String, Object>> attach(GraphId id) {
        throw noOtherGraph();
    }

    @Override
    public OpenGraph open(GraphOptions options) {
        throw noOtherGraph();
    }

    @Override
    public CompletionStage<List<GraphStatus>> graphs(GraphFilter filter) {
        return outer().graphs(filter);
    }

    @Override
    public void delete(GraphId other) {
        outer().delete(other);
    }

    @Override
    public void signal(GraphId other, String name, Object value) {
        outer().signal(other, name, value);
    }

    @Override
    public GraphHandle<Void> schedule(String name, Schedule times, Function<Task<Instant>, Task<?>> run) {
        return outer().schedule(name, times, run);
    }

    @Override
    public <T> Task<T> scatter(T value) {
        return outer().scatter(value);
    }

    private static GraphRejectedException noOtherGraph() {
        return new GraphRejectedException("Session.current() knows no graph but that of its task: use compute(task) or"
                + " compute(tasks), or return the tasks by flatMap");
    }

    /** Does nothing: the session ends with its task. */
    @Override
    public void close() {}
}

package io.akkord.execution.call;

import io.akkord.api.Coordination;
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
import io.akkord.execution.value.ValueCodec;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** {@link Session#current()} for one run of a body, from its first line to its last; for the thread that made it. */
public final class BodySession implements Session {

    /** The user's function with its arguments. */
    public interface Code {
        @Nullable
        Object run() throws Throwable;
    }

    private final OwnGraph own;
    private final Caller caller;
    private final Supplier<Session> outerSessions;

    private @Nullable Session outer;

    /**
     * @param task number of the body's task
     * @param outer gives the session for all that lies outside its graph; asked once at most
     */
    public BodySession(int task, ValueCodec codec, OwnGraph graph, Supplier<Session> outer) {
        this.own = graph;
        this.caller = new Caller(task, codec, graph);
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
            throw caller.failure(thrown);
        } finally {
            caller.end();
        }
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
            return new OtherGraphHandle<>(caller, outer().submit(graph, options), shape);
        }
        if (!options.equals(GraphOptions.DEFAULT)) {
            throw new GraphRejectedException("what a task submits without a name joins its own graph, and cannot have "
                    + options + "; give it a name by withId");
        }
        return new SubmissionHandle<>(caller, this::outer, graph, shape);
    }

    @Override
    public GraphHandle<Map<String, Object>> attach(GraphId id) {
        return new OtherGraphHandle<>(caller, outer().attach(id), outputs -> outputs);
    }

    @Override
    public OpenGraph open(GraphOptions options) {
        throw new GraphRejectedException(
                "a task opens no graph, as it would keep its slot while it waits for the futures; use submit(task), which adds to its own");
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

    @Override
    public Instant now() {
        return own.now();
    }

    @Override
    public Coordination coordination() {
        return outer().coordination();
    }

    /** Does nothing: the session ends with its task. */
    @Override
    public void close() {}
}

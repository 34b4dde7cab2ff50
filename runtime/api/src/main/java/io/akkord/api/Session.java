package io.akkord.api;

import io.akkord.api.internal.CurrentSession;
import io.akkord.api.internal.GeneratedKeys;
import io.akkord.api.internal.StandingGraphs;
import io.akkord.api.internal.Updates;
import io.akkord.api.internal.view.SessionOutbox;
import io.akkord.api.internal.view.SessionView;
import java.sql.Connection;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Runs graphs of tasks in the calling thread, in this JVM or on a cluster. Open a session with one of the methods of
 * {@code Akkord}; the rest of the program is the same for every kind of session. Sessions are thread-safe.
 *
 * <pre>{@code
 * try (Session akkord = Akkord.local()) {
 *   Task<Integer> length = Task.call(String::length, "piecework");
 *   System.out.println(akkord.compute("length-1", length));
 * }
 * }</pre>
 *
 * <p>Each submission creates a new graph unless it has a name. Submitting the same tasks under an existing name returns
 * the existing graph with its progress, even from another program or after the graph has finished. Submitting different
 * tasks under that name fails with a description of the first difference.
 *
 * <p>The {@code compute} methods block until the result is available. An unnamed graph of {@code compute} is cancelled
 * when the caller is interrupted, the program receives Ctrl-C, or the session is closed. Named graphs and graphs
 * started with {@code submit} outlive their caller.
 */
public interface Session extends AutoCloseable {

    /**
     * Returns the session of the task that the calling thread is running. Tasks that this session computes, or submits
     * without a name, become part of the running task's graph. The running task releases its worker slot while it
     * waits, and submitted tasks continue after it returns.
     *
     * <pre>{@code
     * static @Workflow("order") String order(String item) {
     *   boolean approved = Session.current().compute(Task.awaiting("approved", Boolean.class));
     *   return item + (approved ? " approved" : " rejected");
     * }
     *
     * akkord.submit("order-7", Task.call(Example::order, "tea"));
     * }</pre>
     *
     * <p>Use this session only in the task's own thread. It does not support open graphs, and its handles block as soon
     * as a result is requested.
     *
     * <p>After a crash, a deployment or a failed attempt, the task is <em>replayed</em> from its first line. A replay
     * receives the recorded results, times and random values, and does not repeat signals or child graphs. If a replay
     * omits a call that had an effect, the task stops and waits for {@link GraphHandle#resolveDivergence}.
     *
     * <p>An effect whose {@code Task} object appears in several calls runs once, unless it is passed directly to
     * {@code compute} each time. A call throws only when none of its effects is running any more. Use a {@link Saga} to
     * undo steps after a failure or a cancellation.
     *
     * @throws IllegalStateException if the calling thread is not running a task
     */
    static Session current() {
        return CurrentSession.get();
    }

    /**
     * Runs a task and all its dependencies, blocks until they finish, and returns the task's result. Independent tasks
     * can run in parallel. The graph is cancelled if the caller is interrupted or the
     * session is closed. Use {@link #compute(String, Task)} for work that should resume after a restart of the program.
     *
     * <pre>{@code
     * int doubled = akkord.compute(Task.call(String::length, "tea").map(n -> 2 * n));
     * }</pre>
     *
     * @param task the task whose result you need; its dependencies are included automatically
     * @throws TaskFailedException if the task or one of its dependencies fails
     * @throws OperationRefusedException if an operation or an argument cannot be serialized
     * @throws GraphCancelledException if the graph is cancelled
     * @see #submit(Task)
     * @see #computeAll
     */
    <T> T compute(Task<T> task);

    /**
     * Runs the tasks as one graph, blocks until they finish, and returns their results in list order. Failures are
     * reported as by {@link #compute(Task)}.
     *
     * <p>Prefer this method to calling {@code compute} in a loop, because independent tasks can run in parallel and
     * shared dependencies run once.
     *
     * @param tasks the tasks whose results you need; their dependencies are included automatically
     * @throws TaskFailedException if a task or one of its dependencies fails
     */
    <T> List<T> compute(List<Task<T>> tasks);

    /**
     * Runs tasks with a common result supertype as one graph, and returns their results in iteration order. Use
     * {@link #computeAll} to preserve the type of each result.
     *
     * @param tasks the tasks whose results you need; their dependencies are included automatically
     * @throws TaskFailedException if a task or one of its dependencies fails
     */
    @SuppressWarnings("unchecked") // a task only gives values
    default <T> List<T> compute(Collection<? extends Task<? extends T>> tasks) {
        List<Task<T>> all = tasks.stream().map(task -> (Task<T>) task).toList();
        return compute(all);
    }

    /**
     * Runs tasks with different result types as one graph and blocks until they finish. Shared dependencies run only
     * once.
     *
     * <pre>{@code
     * Task<String> title = Task.call(String::strip, " tea ");
     * Task<Integer> length = title.map(String::length);
     * TaskValues values = akkord.computeAll(title, length);
     * int letters = values.get(length);
     * }</pre>
     *
     * @param tasks the tasks whose results you need; their dependencies are included automatically
     * @return the results, which you look up with the task objects that you passed
     * @throws TaskFailedException if a task or one of its dependencies fails
     */
    default TaskValues computeAll(Task<?>... tasks) {
        List<Task<?>> all = List.of(tasks);
        return new TaskValues(all, this.<Object>compute(all));
    }

    /**
     * Computes a task like {@link #compute(Task)}, with a timeout.
     *
     * <p>For a timeout that is part of the graph and survives a restart of the program, use {@link Task#within}.
     *
     * @param task the task whose result you need; its dependencies are included automatically
     * @param limit the maximum time to wait after the submission
     * @throws WaitTimeoutException if the timeout expires, in which case the graph is cancelled and its running tasks
     *     are interrupted
     * @throws TaskFailedException if the task or one of its dependencies fails before the timeout
     */
    default <T> T compute(Task<T> task, Duration limit) {
        GraphHandle<T> graph = submit(task);
        CompletionStage<T> result = graph.result();
        try {
            if (!Results.awaitAny(List.of(result), limit)) {
                throw WaitTimeoutException.ofCall(graph.id(), limit);
            }
        } catch (AkkordException givenUp) {
            graph.cancel("its caller does not wait any more");
            throw givenUp;
        }
        return Results.await(result);
    }

    /**
     * Computes a task in a named graph and blocks until the result is available. If the program is killed and later
     * repeats this call, the graph resumes from its recorded progress. If the graph has already finished, the call
     * returns the recorded outcome without running any task.
     *
     * <p>A recorded failure is thrown again, so use {@link GraphHandle#retry} to resume a failed graph. The name
     * stays reserved for at least {@code akkord.journal.keep-named-for} (30 days by default) after the graph has
     * finished, unless you {@linkplain #delete delete} the graph.
     *
     * <pre>{@code
     * int length = akkord.compute("length-of-tea", Task.call(String::length, "tea"));
     * }</pre>
     *
     * @param name a non-empty name, which is converted by {@link GraphId#of}
     * @param task the task whose result you need; its dependencies are included automatically
     * @throws GraphRejectedException if the name belongs to a graph with different tasks
     * @throws TaskFailedException if the task or one of its dependencies fails
     * @throws IllegalArgumentException if the name is empty or contains an unpaired surrogate
     */
    default <T> T compute(String name, Task<T> task) {
        return submit(name, task).await();
    }

    /**
     * Computes several tasks in one named graph and returns their results in list order.
     *
     * @param name a non-empty name, which is converted by {@link GraphId#of}
     * @param tasks the tasks whose results you need; their dependencies are included automatically
     * @throws TaskFailedException if a task or one of its dependencies fails
     * @throws IllegalArgumentException if the name is empty or contains an unpaired surrogate
     * @throws GraphRejectedException if the name belongs to a graph with different tasks
     * @see #compute(String, Task)
     */
    default <T> List<T> compute(String name, List<Task<T>> tasks) {
        return compute(name, Task.gather(tasks));
    }

    /**
     * Starts a named graph and returns its handle without waiting for the result. The call is idempotent: submitting
     * the same tasks under the same name returns the existing graph. Other programs can use the name to send signals or
     * to read the result.
     *
     * <pre>{@code
     * GraphHandle<String> order = akkord.submit("order-7", Task.awaiting("paid", String.class));
     * akkord.signal("order-7", "paid", "receipt 1");
     * String receipt = order.await();
     * }</pre>
     *
     * <p>The name plays the role of a workflow id in Temporal. On a cluster, the graph continues after this program
     * exits. In a local session, an unfinished graph resumes when a later program submits it again or requests its
     * result.
     *
     * @param name a non-empty name, which is converted by {@link GraphId#of}
     * @param task the task whose result you need; its dependencies are included automatically
     * @throws GraphRejectedException if the name belongs to a graph with different tasks
     * @throws IllegalArgumentException if the name is empty or contains an unpaired surrogate
     * @see #attach(String, Class)
     */
    default <T> GraphHandle<T> submit(String name, Task<T> task) {
        return submit(task, GraphOptions.DEFAULT.withId(name));
    }

    /**
     * Starts a new graph for the task and returns its handle without waiting for the result. Closing the session does
     * not cancel the graph.
     *
     * <p>Every call creates another graph, even for the same task. Use {@link #submit(String, Task)} if a repeated
     * request must not repeat the work.
     *
     * @param task the task whose result you need; its dependencies are included automatically
     */
    default <T> GraphHandle<T> submit(Task<T> task) {
        return submit(task, GraphOptions.DEFAULT);
    }

    /**
     * Starts a graph for the task with the given options, and returns its handle without waiting for the result.
     *
     * @param task the task whose result you need; its dependencies are included automatically
     * @param options the name, durability and scheduling of the graph, derived from {@link GraphOptions#DEFAULT}
     * @throws GraphRejectedException if the options name an existing graph with different tasks
     */
    <T> GraphHandle<T> submit(Task<T> task, GraphOptions options);

    /**
     * Starts a graph with named outputs. The result of the returned handle maps each output name to its value.
     *
     * @param graph the output tasks by name
     * @param options the name, durability and scheduling of the graph, derived from {@link GraphOptions#DEFAULT}
     * @throws GraphRejectedException if the options name an existing graph with different tasks
     */
    GraphHandle<Map<String, Object>> submit(Graph graph, GraphOptions options);

    /**
     * Returns a handle for a graph that this or another process has submitted. In a local session, requesting a result
     * or progress updates resumes an unfinished graph of an earlier program. Cancelling the graph does not resume it.
     *
     * @param id the id of the graph; requests for an unknown graph fail with {@link GraphNotFoundException}
     * @return a handle whose result maps output names to values; a single output without a key is named {@code result}
     */
    GraphHandle<Map<String, Object>> attach(GraphId id);

    /**
     * Returns a handle for the graph with the given name, as {@link #attach(GraphId)} does for an id.
     *
     * @param name the name or id of the graph; requests for an unknown graph fail with {@link GraphNotFoundException}
     * @return a handle whose result maps output names to values; a single output without a key is named {@code result}
     */
    default GraphHandle<Map<String, Object>> attach(String name) {
        return attach(GraphId.of(name));
    }

    /**
     * Returns a typed handle for an existing graph with one output. The handle's result fails with
     * {@link AkkordException} if the graph has several outputs or the output has a different type.
     *
     * @param id the id of the graph; requests for an unknown graph fail with {@link GraphNotFoundException}
     * @param type the class of the graph's only output
     * @see #attach(GraphId)
     */
    default <T> GraphHandle<T> attach(GraphId id, Class<T> type) {
        return new TypedHandle<>(attach(id), type);
    }

    /**
     * Returns a typed handle for the graph with the given name, as {@link #attach(GraphId, Class)} does for an id.
     *
     * <pre>{@code
     * String receipt = akkord.attach("order-7", String.class).await();
     * }</pre>
     *
     * @param name the name or id of the graph; requests for an unknown graph fail with {@link GraphNotFoundException}
     * @param type the class of the graph's only output
     */
    default <T> GraphHandle<T> attach(String name, Class<T> type) {
        return attach(GraphId.of(name), type);
    }

    /** Lists all graphs, as described for {@link #graphs(GraphFilter)}. */
    default CompletionStage<List<GraphStatus>> graphs() {
        return graphs(GraphFilter.ALL);
    }

    /**
     * Lists the graphs of all programs that match the filter, ordered by id. The list includes finished graphs whose
     * history is still retained, but no graphs with {@link Durability#NONE}.
     *
     * <pre>{@code
     * List<GraphStatus> orders = Results.await(akkord.graphs(GraphFilter.ALL.withPrefix("order-")));
     * }</pre>
     *
     * @param filter the name prefix and states to list; a narrow prefix saves requests for the status of other graphs
     */
    CompletionStage<List<GraphStatus>> graphs(GraphFilter filter);

    /**
     * Deletes a graph and its results, which frees its name for reuse. A running graph is stopped first. Other graphs
     * keep the results that they have already read. Deleting an unknown graph has no effect. If tasks were still
     * running at the graph's end, this waits for the workers' lease and their grace period, about 8 s by default.
     *
     * <p>Deleting skips the graph's cleanup tasks, so {@linkplain GraphHandle#cancel cancel} the graph first if they
     * must run. A new graph with the same name runs all its effects again, with new tokens.
     *
     * @param graph the id of the graph; use {@link GraphId#of} to convert a name
     */
    void delete(GraphId graph);

    /**
     * Sends a value to a graph and blocks until the signal is recorded in the journal. Each call sends one signal,
     * which is consumed by one {@linkplain Task#awaiting(String, Class) waiting task}. If no task is waiting for the
     * signal yet, the graph buffers it.
     *
     * <p>Signals of one name are consumed in the order of arrival, and a graph buffers up to 10,000 signals. If the
     * sender may repeat a message, use {@link #signal(GraphId, String, Object, String)} to deduplicate it.
     *
     * @param graph the receiving graph, which must already have been submitted
     * @param name the name of the signal, with 1 to 200 characters
     * @param value the value for the waiting task, which must have the type that the task expects
     * @throws GraphNotFoundException if the graph does not exist
     * @throws GraphRejectedException if the graph has finished or expects a different type, in which case the signal is
     *     not delivered
     */
    void signal(GraphId graph, String name, Object value);

    /**
     * Sends a signal unless the graph has already received a signal with the same name and key. A duplicate returns
     * normally, even after the graph has finished, until its history is pruned. A graph that {@linkplain #continueAsNew
     * continues as new} remembers the keys of all its runs.
     *
     * @param graph the receiving graph, which must already have been submitted
     * @param name the name of the signal, with 1 to 200 characters
     * @param value the value for the waiting task, which must have the type that the task expects
     * @param idempotencyKey the id of a message that may be delivered more than once, such as a webhook event
     * @throws GraphNotFoundException if the graph does not exist
     * @see #signal(GraphId, String, Object)
     */
    void signal(GraphId graph, String name, Object value, String idempotencyKey);

    /**
     * Sends a deduplicated signal to a named graph, as described for {@link #signal(GraphId, String, Object, String)}.
     *
     * @param graph the receiving graph, which must already have been submitted
     * @param name the name of the signal, with 1 to 200 characters
     * @param value the value for the waiting task, which must have the type that the task expects
     * @param idempotencyKey the id of a message that may be delivered more than once, such as a webhook event
     * @throws GraphNotFoundException if the graph does not exist
     */
    default void signal(String graph, String name, Object value, String idempotencyKey) {
        signal(GraphId.of(graph), name, value, idempotencyKey);
    }

    /**
     * Sends a signal to a named graph, as described for {@link #signal(GraphId, String, Object)}.
     *
     * @param graph the receiving graph, which must already have been submitted
     * @param name the name of the signal, with 1 to 200 characters
     * @param value the value for the waiting task, which must have the type that the task expects
     * @throws GraphNotFoundException if the graph does not exist
     */
    default void signal(String graph, String name, Object value) {
        signal(GraphId.of(graph), name, value);
    }

    /**
     * Sends a signal to a named workflow, and starts the workflow if the name is free or its last run has completed or was
     * cancelled. A running workflow receives the signal whatever task it was started with. If it completes without having read
     * the signal, the signal starts a run then. A new run replaces the history and the result of the previous one.
     *
     * <pre>{@code
     * akkord.signalWithStart("cart-7", Task.awaiting("item", String.class), "item", "tea");
     * }</pre>
     *
     * @param graph the name of the workflow
     * @param workflow the task of the run that is started if none is running
     * @param name the name of the signal, with 1 to 200 characters
     * @param value the value for the waiting task, which is limited to 120 KiB together with the workflow's arguments
     * @throws GraphRejectedException if the last run has failed, in which case you must retry or delete it, or if the running
     *     workflow expects a different type
     */
    default void signalWithStart(String graph, Task<?> workflow, String name, Object value) {
        signalWithStart(graph, workflow, name, value, GeneratedKeys.next(this));
    }

    /**
     * Sends a deduplicated signal as described for {@link #signalWithStart(String, Task, String, Object)}. A duplicate starts no
     * run. A name remembers the keys of all its runs until its history is pruned.
     *
     * @param graph the name of the workflow
     * @param workflow the task of the run that is started if none is running
     * @param name the name of the signal, with 1 to 200 characters
     * @param value the value for the waiting task, which is limited to 120 KiB together with the workflow's arguments
     * @param idempotencyKey the id of a message that may be delivered more than once, such as a webhook event
     * @throws GraphRejectedException if the last run has failed, in which case you must retry or delete it, or if the running
     *     workflow expects a different type
     */
    void signalWithStart(String graph, Task<?> workflow, String name, Object value, String idempotencyKey);

    /**
     * Runs a task at every time of a schedule, each time in a {@linkplain Schedule#runOf separate graph}. The
     * coordinator starts the runs, so the client does not have to stay connected. If runs are missed while no
     * coordinator is up, only the latest one starts, unless the schedule has a
     * {@linkplain Schedule#withCatchUp catch-up window}.
     *
     * <p>Scheduling the same name again replaces the times and the task for future runs, so a service can call this
     * method at every startup.
     *
     * <p>A run starts on time even if the previous run has failed or is still running. To keep runs apart, use
     * {@link Schedule#withOverlap}. The handle can also {@linkplain GraphHandle#trigger trigger} a run and
     * {@linkplain GraphHandle#backfill backfill} past times.
     *
     * <pre>{@code
     * akkord.schedule("nightly", Schedule.every("0 3 * * *"), Task.call(String::length, "tea"));
     * }</pre>
     *
     * @param name the name of the schedule, with at most 80 characters
     * @param times the cron expression and its time zone
     * @param task the task of each run, limited to 128 KiB with its dependencies; generate larger graphs in a
     *     {@code flatMap}
     * @return the handle of the schedule, which keeps starting runs until it is cancelled
     * @throws IllegalArgumentException if the name is empty, too long or starts with {@code ~}
     */
    default GraphHandle<Void> schedule(String name, Schedule times, Task<?> task) {
        return schedule(name, times, due -> task);
    }

    /**
     * Creates a schedule whose tasks can read their scheduled time.
     *
     * @param name the name of the schedule, with at most 80 characters
     * @param times the cron expression and its time zone
     * @param run a function that is called once, during this call, with a task that provides the due time of each run
     * @return the handle of the schedule, which keeps starting runs until it is cancelled
     * @throws IllegalArgumentException if the name is empty, too long or starts with {@code ~}
     * @see #schedule(String, Schedule, Task)
     */
    GraphHandle<Void> schedule(String name, Schedule times, Function<Task<Instant>, Task<?>> run);

    /**
     * Stores a value durably and returns a task through which any graph can read the value. Use this method for a large
     * input that many graphs share. Equal values are stored once. The value is kept until it is
     * {@linkplain #release released} or has been unused for a week.
     *
     * <pre>{@code
     * Task<String> text = akkord.scatter("a large document");
     * int length = akkord.compute(text.map(String::length));
     * akkord.release(text);
     * }</pre>
     *
     * @see #publish
     */
    <T> Task<T> scatter(T value);

    /**
     * Deletes a scattered value, including for other programs that have scattered an equal value.
     *
     * @throws IllegalArgumentException if the task was not returned by {@link #scatter}
     */
    default void release(Task<?> scattered) {
        delete(StandingGraphs.scatteredBy(scattered));
    }

    /**
     * Starts computing a task and makes its result available to all programs until it is
     * {@linkplain #unpublish unpublished}. Publishing the same task again recomputes it only if it had failed or was
     * cancelled.
     *
     * <pre>{@code
     * akkord.publish("tea-length", Task.call(String::length, "tea"));
     * int length = akkord.compute(akkord.published("tea-length", Integer.class));
     * }</pre>
     *
     * @param name the name by which readers find the result; its graph has this name with the prefix {@code published.}
     * @param task the task to compute; this method does not wait for its result
     * @return a task that reads the published result
     * @throws GraphRejectedException if a different task is published under the name
     */
    default <T> Task<T> publish(String name, Task<T> task) {
        StandingGraphs.publish(this, name, task);
        return published(name);
    }

    /**
     * Returns a task that reads a published result. The name is looked up when the reading graph runs.
     *
     * @param name the name that was passed to {@link #publish}; the returned task fails if the name is unknown
     * @param type the class of the result; the returned task fails if the result has a different type
     * @see Task#of(GraphId, String, Class)
     */
    default <T> Task<T> published(String name, Class<T> type) {
        return Task.of(StandingGraphs.published(name), StandingGraphs.VALUE, type);
    }

    /**
     * Returns a task that reads a published result without checking its type. Use this overload for generic types such
     * as {@code List<String>}.
     *
     * @param name the name that was passed to {@link #publish}; the returned task fails if the name is unknown
     */
    default <T> Task<T> published(String name) {
        return Task.of(StandingGraphs.published(name), StandingGraphs.VALUE);
    }

    /** Deletes the result that is published under the name, as described for {@link #delete}. */
    default void unpublish(String name) {
        delete(StandingGraphs.published(name));
    }

    /**
     * Returns a reference to the durable {@link Entity} with the given name. The constructor runs at the first call to
     * the entity, and the entity exists until its graph is deleted.
     *
     * <p>This method does not contact the cluster, so you can create a reference for each request.
     *
     * @param name the name that all callers share; the entity's graph has this name with the prefix {@code entity.}
     * @param constructor a function that creates the initial state on a worker
     */
    default <S> Entity<S> entity(String name, Operation0<S> constructor) {
        return new Entity<>(this, name, constructor);
    }

    /**
     * Opens a graph to which this client can add tasks while the graph is running.
     *
     * <p>Use an open graph when the client decides from earlier results which tasks run next, as with futures in Dask.
     *
     * @return the graph, which you should close when you have submitted all tasks
     * @see Task#flatMap(Operation1)
     */
    default OpenGraph open() {
        return open(GraphOptions.DEFAULT);
    }

    /**
     * Opens a graph with the given options, to which this client can add tasks. If the options name an existing graph,
     * the client must submit the same tasks in the same order as before.
     */
    OpenGraph open(GraphOptions options);

    /**
     * Returns the current time of this machine, or the virtual time of a test session. A task that reads the time is
     * {@linkplain Task#impure impure}. A replay of the task receives the recorded times up to its last recorded call.
     */
    default Instant now() {
        return Instant.now();
    }

    /** Returns a random UUID. Inside a task, the UUID is recorded for replay in the same way as {@link #now()}. */
    default UUID randomUUID() {
        return UUID.randomUUID();
    }

    /**
     * Returns a randomly seeded generator that is not cryptographically secure. Inside a task, the seed is recorded for
     * replay in the same way as {@link #now()}.
     */
    default Random newRandom() {
        UUID seed = randomUUID();
        return new Random(seed.getMostSignificantBits() ^ seed.getLeastSignificantBits());
    }

    /**
     * Sets a value that clients can query with {@link GraphHandle#exposed}, such as the state of a workflow or the
     * progress of a step. The call does not wait for the journal. A graph can expose up to 100 names, and each value is
     * limited to 32 KiB.
     *
     * <p>Every change adds one event to the journal. A replay does not reset the value to an earlier state.
     *
     * @param name the name under which clients query the value
     * @param value the new value, which replaces the previous value of that name
     * @throws IllegalStateException if this session is not the {@linkplain #current() session of a running task}
     */
    default void expose(String name, Object value) {
        throw new IllegalStateException(
                "only a task can expose a value; call Session.current().expose(...) in its operation");
    }

    /**
     * Sends an {@link Update} to a workflow. This method returns when the update is recorded in the journal.
     *
     * <p>The stage completes when the workflow's answer is recorded. It fails with {@link GraphRejectedException} if the
     * workflow rejects the update, and with {@link GraphNotFoundException} if the graph ends without an answer.
     *
     * @param graph the name of the workflow's graph
     * @param name the name that the workflow passes to {@link Update#awaiting}
     * @param request the value for the workflow, which must not be null
     * @param type the class of the answer
     */
    default <R> CompletionStage<R> update(String graph, String name, Object request, Class<R> type) {
        return update(graph, name, request, type, GeneratedKeys.next(this));
    }

    /**
     * Sends an {@link Update} that can safely be sent again. A repetition gets the answer to the first one.
     *
     * @param id identifies the update within its graph, with 1 to 150 characters
     * @see #update(String, String, Object, Class)
     */
    default <R> CompletionStage<R> update(String graph, String name, Object request, Class<R> type, String id) {
        return Updates.send(
                this, GraphId.of(graph), name, new Update<>(id, Objects.requireNonNull(request, "request")), type);
    }

    /**
     * Returns whether a workflow takes the new path of a change in its code. The result is false if the workflow passed
     * this point before the change was deployed, and it is the same in every replay. Keep the old path until those
     * workflows have ended, and then remove it together with this call.
     *
     * <pre>{@code
     * static int order() {
     *   Session session = Session.current();
     *   if (session.patched("fraud-check")) {
     *     session.compute(Task.call(String::length, "check").effect());
     *   }
     *   return session.compute(Task.call(String::length, "charge").effect());
     * }
     * }</pre>
     *
     * <p>This method corresponds to {@code patched} and {@code getVersion} in Temporal.
     *
     * @param change a name for the change. A workflow gets one answer for each name, however often it asks
     * @throws IllegalStateException if this session is not the {@linkplain #current() session of a running task}
     */
    default boolean patched(String change) {
        throw new IllegalStateException(
                "only a workflow method has patch marks; call Session.current().patched(...) in it");
    }

    /**
     * Ends the present run of a workflow, and continues the graph with a new run of the given task. The new run keeps the
     * name, the options, the exposed values and the signals that have not been consumed. Handles follow it, and their result
     * is that of the last run. The history and the results of the present run are deleted, so a workflow that loops for a
     * long time should call this method every few hundred steps.
     *
     * <pre>{@code
     * static @Workflow("count") long count(long total) {
     *   Session session = Session.current();
     *   for (int round = 0; round < 500; round++) {
     *     total += session.compute(Task.awaiting("amount", Long.class));
     *   }
     *   return session.continueAsNew(Task.call(Example::count, total));
     * }
     * }</pre>
     *
     * <p>This method never returns. It leaves the workflow method with an {@link Error}, so {@code finally} blocks run. The
     * new run begins when all tasks that the workflow has submitted have ended. It does not begin if the graph fails or is
     * cancelled before that. The effects of the new run have new tokens.
     *
     * @param next the task of the new run, which is usually the same workflow with other arguments
     * @throws GraphRejectedException if the graph has no name or no journal, if the caller's result is not the only output of
     *     the graph, or if the caller is inside of {@link Saga#run}
     * @throws IllegalStateException if this session is not the {@linkplain #current() session of a running task}
     */
    default <T> T continueAsNew(Task<T> next) {
        throw new IllegalStateException(
                "only a workflow method can continue as a new run; call Session.current().continueAsNew(...) in it");
    }

    /**
     * Returns an outbox whose starts and signals take effect exactly if the transaction of a connection commits.
     *
     * <pre>{@code
     * static void place(Session akkord, java.sql.Connection connection) throws java.sql.SQLException {
     *   connection.setAutoCommit(false);
     *   akkord.inTransaction(connection).submit("order-7", Task.awaiting("paid", String.class));
     *   connection.commit();
     * }
     * }</pre>
     *
     * @param connection a connection to the PostgreSQL database of the journal, with auto-commit turned off. Akkord never
     *     commits, rolls back or closes it
     */
    @Experimental
    default Outbox inTransaction(Connection connection) {
        return SessionOutbox.of(this, connection);
    }

    /**
     * Returns the locks, variables, queues and events that are shared across this session's cluster. A {@link Workflow} method
     * that uses them outside a {@link Step} is refused, because each replay would use them again.
     */
    Coordination coordination();

    /**
     * Returns a view of this session whose new graphs run in a pool. This includes the graphs of collections, streams and
     * schedules, and the children of all these. The {@link GraphOptions} of a submission take precedence.
     *
     * <p>A view holds no resources of its own, and closing it closes this session. Unnamed work that a task computes joins
     * the task's own graph, and therefore keeps the values of that graph.
     *
     * @throws IllegalArgumentException if the name is invalid
     * @see GraphOptions#withPool
     */
    @Experimental
    default Session withPool(String pool) {
        return SessionView.of(this, Sharing.NONE.withPool(pool));
    }

    /**
     * Returns a {@linkplain #withPool view} of this session whose new graphs have the given priority.
     *
     * @throws IllegalArgumentException if the priority is out of range
     * @see GraphOptions#withPriority
     */
    @Experimental
    default Session withPriority(int priority) {
        return SessionView.of(this, Sharing.NONE.withPriority(priority));
    }

    /**
     * Returns a {@linkplain #withPool view} of this session whose new graphs have the given weight.
     *
     * @throws IllegalArgumentException if the weight is out of range
     * @see GraphOptions#withWeight
     */
    @Experimental
    default Session withWeight(int weight) {
        return SessionView.of(this, Sharing.NONE.withWeight(weight));
    }

    /**
     * Closes the session, stops the resources that it started, and cancels its pending unnamed {@code compute} calls.
     * Other graphs are not cancelled.
     */
    @Override
    void close();
}

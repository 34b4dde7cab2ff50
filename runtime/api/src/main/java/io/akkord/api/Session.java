package io.akkord.api;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Where graphs are run: inline, in this JVM or on a cluster. The same program runs in each; only the line that makes
 * the session differs. Safe for use by several threads.
 *
 * <p>Each submission is a graph of its own, whatever its content. Only a name makes two submissions one: it belongs to
 * the content that was first submitted under it, by whichever program. The same content again gives the same graph, with
 * what is done of it, also after its end; other content is refused with the first difference.
 *
 * <p>{@code compute} is a call: without a name its graph ends when its caller does in an orderly way, interrupted, by Ctrl-C
 * or as the session is closed. {@code submit} is a commitment: its graph stays, as does every graph with a name.
 */
public interface Session extends AutoCloseable {

    /**
     * The session of the task that this thread runs. What it {@linkplain #compute(Task) computes} becomes part of that task's
     * graph, and the task lends its slot while it waits. What it submits without a name joins that graph too, and stays when the
     * task ends. Its handles wait as soon as they are asked for a result, so the stage is done when it is returned. The session
     * belongs to this thread, and it opens no graph.
     *
     * <p>A task that runs again after a crash, a deploy or a failure is a <em>replay</em>. It gets the recorded answers of its
     * calls, times and random numbers, and its signals and child graphs are not repeated. If a replay asks for something else
     * where an earlier try had an effect, it stops and waits for {@link GraphHandle#resolveDivergence}.
     *
     * @throws IllegalStateException if this thread runs no task
     */
    static Session current() {
        return CurrentSession.get();
    }

    /** Runs the task with all it depends on and waits for its value. */
    <T> T compute(Task<T> task);

    /** Runs the tasks as one graph and waits for their values, in order. */
    <T> List<T> compute(List<Task<T>> tasks);

    /** As {@link #compute(List)}, for tasks of different types; {@link #computeAll} keeps the type of each. */
    @SuppressWarnings("unchecked") // a task only gives values
    default <T> List<T> compute(Collection<? extends Task<? extends T>> tasks) {
        List<Task<T>> all = tasks.stream().map(task -> (Task<T>) task).toList();
        return compute(all);
    }

    /** Runs tasks of any types as one graph, so that what they share runs once, and waits for their values. */
    default TaskValues computeAll(Task<?>... tasks) {
        List<Task<?>> all = List.of(tasks);
        return new TaskValues(all, this.<Object>compute(all));
    }

    /**
     * As {@link #compute(Task)}, for a limited time.
     *
     * @throws WaitTimeoutException if the value is not there by then; the graph is cancelled, and what runs is interrupted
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
     * As {@link #compute(Task)}, under a name: a program that was killed, and computes the same again, goes on with what was
     * done.
     *
     * @param name any text, as a {@link GraphId} takes it
     * @throws GraphRejectedException if other work has the name
     */
    default <T> T compute(String name, Task<T> task) {
        return submit(name, task).await();
    }

    /** As {@link #compute(List)}, under a name: see {@link #compute(String, Task)}. */
    default <T> List<T> compute(String name, List<Task<T>> tasks) {
        return compute(name, Task.gather(tasks));
    }

    /** Starts a graph with one output under a name. */
    default <T> GraphHandle<T> submit(String name, Task<T> task) {
        return submit(task, GraphOptions.DEFAULT.withId(name));
    }

    /** Starts a graph with one output. */
    default <T> GraphHandle<T> submit(Task<T> task) {
        return submit(task, GraphOptions.DEFAULT);
    }

    /** Starts a graph with one output. */
    <T> GraphHandle<T> submit(Task<T> task, GraphOptions options);

    /** Starts a graph; the result is a map from the names of its outputs to their values. */
    GraphHandle<Map<String, Object>> submit(Graph graph, GraphOptions options);

    /**
     * A handle on a graph that was submitted before, from here or from another process. Who asks such a handle for a result,
     * or for progress, has a graph go on that an ended program left behind; who cancels it does not.
     */
    GraphHandle<Map<String, Object>> attach(GraphId id);

    /** As {@link #attach(GraphId)}. */
    default GraphHandle<Map<String, Object>> attach(String name) {
        return attach(GraphId.of(name));
    }

    /**
     * As {@link #attach(GraphId)}, for a graph with one output, which is the handle's result. That fails with an {@link
     * AkkordException} if there are several, or if the value has another type.
     */
    default <T> GraphHandle<T> attach(GraphId id, Class<T> type) {
        return new TypedHandle<>(attach(id), type);
    }

    /** As {@link #attach(GraphId, Class)}. */
    default <T> GraphHandle<T> attach(String name, Class<T> type) {
        return attach(GraphId.of(name), type);
    }

    /** All graphs: see {@link #graphs(GraphFilter)}. */
    default CompletionStage<List<GraphStatus>> graphs() {
        return graphs(GraphFilter.ALL);
    }

    /**
     * The graphs that pass a filter, of whichever program, in the order of their ids: those that run or wait, and those that have
     * ended and are still kept. Graphs of {@link Durability#NONE} are not listed.
     */
    default CompletionStage<List<GraphStatus>> graphs(GraphFilter filter) {
        throw new UnsupportedOperationException(getClass().getName() + " lists no graphs; implement graphs(filter)");
    }

    /**
     * Cancels a graph if it still runs, and deletes it with its results: its name is free again. Graphs that have taken results of it
     * keep them. If there is no such graph nothing happens.
     */
    default void delete(GraphId graph) {
        throw new UnsupportedOperationException(getClass().getName() + " does not implement delete");
    }

    /**
     * Gives a value to the task of a graph that is {@linkplain Task#awaiting(String, Class) awaiting} it, or to the next that will.
     * Returns when the journal holds it. Each call is one signal.
     *
     * @throws GraphNotFoundException if there is no such graph
     * @throws GraphRejectedException if it has ended, or waits for another type; it has not got the signal then
     */
    default void signal(GraphId graph, String name, Object value) {
        throw new UnsupportedOperationException(getClass().getName() + " does not implement signal");
    }

    /**
     * As {@link #signal(GraphId, String, Object)}, but the graph takes only the first of all signals with this name and
     * key. A repetition returns normally, also after the graph has ended. Use the id of a message that may be delivered
     * twice, such as that of a webhook.
     */
    default void signal(GraphId graph, String name, Object value, String idempotencyKey) {
        throw new UnsupportedOperationException(getClass().getName() + " does not implement signal with a key");
    }

    /** As {@link #signal(GraphId, String, Object, String)}. */
    default void signal(String graph, String name, Object value, String idempotencyKey) {
        signal(GraphId.of(graph), name, value, idempotencyKey);
    }

    /** As {@link #signal(GraphId, String, Object)}. */
    default void signal(String graph, String name, Object value) {
        signal(GraphId.of(graph), name, value);
    }

    /**
     * Has a task run at each time of a schedule, without this program, as a {@linkplain Schedule#runOf graph of its own}. Of times that
     * pass while no coordinator runs, the last is made up for. The same name again replaces times and task for all later runs, so a
     * service may call this whenever it starts.
     *
     * @return the schedule, a graph of this name that never ends by itself: cancel it, and no further run begins
     */
    default GraphHandle<Void> schedule(String name, Schedule times, Task<?> task) {
        return schedule(name, times, due -> task);
    }

    /**
     * As {@link #schedule(String, Schedule, Task)}, for runs that need their time.
     *
     * @param run is called once, here, with a task whose value is the time at which a run was due
     */
    default GraphHandle<Void> schedule(String name, Schedule times, Function<Task<Instant>, Task<?>> run) {
        throw new UnsupportedOperationException(getClass().getName() + " does not implement schedule");
    }

    /**
     * Stores a value durably, unless an equal one is there, and gives a task that stands for it in any graph. It stays until it is
     * {@linkplain #release released}, or has not been used for a week.
     */
    default <T> Task<T> scatter(T value) {
        throw new UnsupportedOperationException(getClass().getName() + " does not implement scatter");
    }

    /** Deletes a {@linkplain #scatter scattered} value, for all who have scattered it. */
    default void release(Task<?> scattered) {
        delete(StandingGraphs.scatteredBy(scattered));
    }

    /**
     * Starts a graph whose result is kept for all programs, until it is {@linkplain #unpublish unpublished}. The same work again
     * runs only if it had failed or was cancelled.
     *
     * @return as {@link #published(String)}
     * @throws GraphRejectedException if other work is published under the name
     */
    default <T> Task<T> publish(String name, Task<T> task) {
        StandingGraphs.publish(this, name, task);
        return published(name);
    }

    /** What is published under a name when the graph that reads it runs: see {@link Task#of(GraphId, String, Class)}. */
    default <T> Task<T> published(String name, Class<T> type) {
        return Task.of(StandingGraphs.published(name), StandingGraphs.VALUE, type);
    }

    /** As {@link #published(String, Class)}, for a type that no class stands for. */
    default <T> Task<T> published(String name) {
        return Task.of(StandingGraphs.published(name), StandingGraphs.VALUE);
    }

    /** {@linkplain #delete Deletes} what is published under a name. */
    default void unpublish(String name) {
        delete(StandingGraphs.published(name));
    }

    /**
     * The entity of this name. It is made by the constructor at its first call, and it stays until its graph is deleted.
     */
    default <S> Entity<S> entity(String name, Operation0<S> constructor) {
        return new Entity<>(this, name, constructor);
    }

    /** A graph to which its client adds tasks while it runs. */
    default OpenGraph open() {
        return open(GraphOptions.DEFAULT);
    }

    /** A graph that grows while it runs. With the name of one that is there, the same is to be submitted in the same order. */
    OpenGraph open(GraphOptions options);

    /**
     * The time by this machine's clock, or by that of a session for tests. A task that asks for it is {@linkplain Task#impure
     * impure}. A replay of the task gets the recorded times up to its last recorded call.
     */
    default Instant now() {
        return Instant.now();
    }

    /** A random UUID. In a task it is recorded like {@link #now()}. */
    default UUID randomUUID() {
        return UUID.randomUUID();
    }

    /** A generator with a random seed, which is not fit for secrets. In a task the seed is recorded like {@link #now()}. */
    default Random newRandom() {
        UUID seed = randomUUID();
        return new Random(seed.getMostSignificantBits() ^ seed.getLeastSignificantBits());
    }

    /**
     * Sets a value that any client can read with {@link GraphHandle#exposed}, such as the state of a workflow or the progress of a long
     * step. Only {@link #current()} can do so, for the graph of its task. It does not wait for the journal. A graph has at most 100 names,
     * and a value has at most 32 KiB.
     */
    default void expose(String name, Object value) {
        throw new IllegalStateException(
                "only a task exposes a value; call Session.current().expose(...) in its operation");
    }

    /** The locks, variables, queues and events of this session's cluster. */
    default Coordination coordination() {
        throw new UnsupportedOperationException(getClass().getName() + " shares nothing; implement coordination()");
    }

    /** Ends what the session started itself, and the calls that still wait, never another graph. */
    @Override
    void close();
}

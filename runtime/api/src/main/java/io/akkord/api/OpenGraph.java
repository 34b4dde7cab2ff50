package io.akkord.api;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Represents a running graph to which a client can keep adding tasks. Each submitted task returns a {@link TaskFuture},
 * which later tasks can use as an input.
 *
 * <pre>{@code
 * try (OpenGraph graph = akkord.open()) {
 *   TaskFuture<Integer> length = graph.submit(Task.call(String::length, "tea"));
 *   int doubled = graph.submit(length.task().map(n -> 2 * n)).await();
 * }
 * }</pre>
 *
 * <p>Results remain available until the graph is sealed. Workers keep the large results of tasks that have a key, while
 * other large results may be recomputed for later tasks. The session renews a lease on the graph, and the graph is
 * cancelled if that lease expires (after five minutes by default).
 */
public interface OpenGraph extends AutoCloseable {

    /** Returns the id of this graph. */
    GraphId id();

    /**
     * Adds a task and its dependencies to the graph and returns the task's future. Results that the graph still holds
     * are reused.
     *
     * <p>Submitting the {@code Task} object of a failed or cancelled task again does not run it again. Call
     * {@link TaskFuture#retry} instead. An inline session runs the task before this method returns, unless the task
     * waits for a timer or signal.
     *
     * @param task the task to add, which can read earlier results through {@link TaskFuture#task()}
     */
    <T> TaskFuture<T> submit(Task<T> task);

    /**
     * Submits one call of the operation for each value, and returns the futures in the order of the values. Use
     * {@link AsCompleted} to process the futures in completion order.
     *
     * <pre>{@code
     * try (OpenGraph graph = akkord.open()) {
     *   List<TaskFuture<Integer>> lengths = graph.map(String::length, List.of("tea", "cake"));
     *   int first = lengths.get(0).await();
     * }
     * }</pre>
     *
     * @param operation a deterministic function, which runs as a pure task without retries
     * @param values the non-null arguments, one for each call
     * @return an unmodifiable list, which is empty if there are no values
     * @throws IllegalArgumentException if a value is null; the preceding values have then already been submitted
     */
    default <A, R> List<TaskFuture<R>> map(Operation1<A, R> operation, Collection<A> values) {
        return values.stream().map(value -> submit(Task.call(operation, value))).toList();
    }

    /**
     * Creates a stateful object in this graph. The constructor and the methods of the object run on the workers.
     *
     * @param name a name that is unique in the graph; the task keys {@code name@0}, {@code name@1} and so on are
     *     reserved for the object
     * @param constructor a function that creates the initial state
     * @throws GraphRejectedException if the object has been called before, unless you {@linkplain #replayingCalls replay}
     *     those calls
     * @see Session#entity
     */
    default <S> Stateful<S> stateful(String name, Operation0<S> constructor) {
        return new Stateful<>(this, name, Task.<S>of(Task.Kind.METHOD, Optional.of(constructor), List.of()));
    }

    /**
     * Creates a stateful object whose initial state is a copy of the given value.
     *
     * @param name a name that is unique in the graph
     * @param first the non-null initial state
     * @see #stateful(String, Operation0)
     * @see Session#entity
     */
    default <S> Stateful<S> statefulOf(String name, S first) {
        return new Stateful<>(this, name, Task.literal(first));
    }

    /**
     * Declares that this program repeats the calls of its stateful objects from the first one, as a batch job does after a
     * restart, and returns this graph. Recorded calls return their recorded results, and further calls run. A call that
     * differs from the recorded one at its position is refused.
     */
    OpenGraph replayingCalls();

    /**
     * Declares that no more tasks will be submitted. The returned stage completes when every task has finished.
     *
     * <p>Submitted tasks keep running, but {@link TaskFuture#retry} is rejected once the graph is sealed.
     */
    CompletionStage<GraphStatus> seal();

    /** Seals the graph without waiting for its tasks to finish. */
    @Override
    void close();
}

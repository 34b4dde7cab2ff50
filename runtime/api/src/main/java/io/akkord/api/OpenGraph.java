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
     */
    <T> TaskFuture<T> submit(Task<T> task);

    /**
     * Submits one call of the operation for each value, and returns the futures in the order of the values. Use
     * {@link AsCompleted} to process the futures in completion order.
     */
    default <A, R> List<TaskFuture<R>> map(Operation1<A, R> operation, Collection<A> values) {
        return values.stream().map(value -> submit(Task.call(operation, value))).toList();
    }

    /**
     * Creates a stateful object in this graph. The constructor and the methods of the object run on the workers.
     *
     * @param name a name that is unique in the graph; the task keys {@code name@0}, {@code name@1} and so on are
     *     reserved for the object
     */
    default <S> Stateful<S> stateful(String name, Operation0<S> constructor) {
        return new Stateful<>(this, name, Task.<S>of(Task.Kind.METHOD, Optional.of(constructor), List.of()));
    }

    /**
     * Creates a stateful object whose initial state is a copy of the given value.
     *
     * @see #stateful(String, Operation0)
     */
    default <S> Stateful<S> statefulOf(String name, S first) {
        return new Stateful<>(this, name, Task.literal(first));
    }

    /** Declares that no more tasks will be submitted. The returned stage completes when every task has finished. */
    CompletionStage<GraphStatus> seal();

    /** Seals the graph without waiting for its tasks to finish. */
    @Override
    void close();
}

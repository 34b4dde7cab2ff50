package io.akkord.api;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * A graph that grows while it runs. Its results stay available until it is sealed: large ones of tasks with keys stay on the
 * workers, others may be made again when a later task reads them. It is cancelled when its client's lease of five minutes
 * runs out, which the session renews while it lives.
 */
public interface OpenGraph extends AutoCloseable {

    GraphId id();

    /** Adds a task with everything it depends on; what the graph still has is not run again. */
    <T> TaskFuture<T> submit(Task<T> task);

    /** Adds a call of the operation for each of the values, in their order; {@link AsCompleted} gives the first that is done. */
    default <A, R> List<TaskFuture<R>> map(Operation1<A, R> operation, Collection<A> values) {
        return values.stream().map(value -> submit(Task.call(operation, value))).toList();
    }

    /**
     * Makes an object that lives in this graph, and whose methods run on its workers.
     *
     * @param name unique in the graph; the keys {@code name@0}, {@code name@1} … are the object's
     */
    default <S> Stateful<S> stateful(String name, Operation0<S> constructor) {
        return new Stateful<>(this, name, Task.<S>of(Task.Kind.METHOD, Optional.of(constructor), List.of()));
    }

    /** As {@link #stateful(String, Operation0)}, with a copy of this object as the first state. */
    default <S> Stateful<S> statefulOf(String name, S first) {
        return new Stateful<>(this, name, Task.literal(first));
    }

    /** Says that nothing more will come; completes when every task has ended. */
    CompletionStage<GraphStatus> seal();

    /** Seals the graph without waiting. */
    @Override
    void close();
}

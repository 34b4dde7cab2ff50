package io.akkord.api;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Represents a mutable object on the workers of an {@link OpenGraph}, similar to an actor in Dask or Ray. Its methods
 * run one at a time in call order. The object must be serializable in the same way as a task result.
 *
 * <p>Prefer an {@link Entity}, which any program can call, also after a restart. Use this class only if calls must not
 * block, or must exchange results with the tasks of an open graph.
 *
 * <pre>{@code
 * static class Counter {
 *   int count;
 *
 *   int increment() { return ++count; }
 * }
 *
 * try (OpenGraph graph = akkord.open()) {
 *   Stateful<Counter> counter = graph.stateful("counter", Counter::new);
 *   int count = counter.call(Counter::increment).await();
 * }
 * }</pre>
 *
 * <p>A call's future completes only after the new state is durable, so each call changes the state exactly once. A call
 * that is interrupted by a crash restarts from the previous state. A call that throws fails its future and leaves the
 * object unchanged and usable, but the graph finishes as failed. If a method runs out of memory, is interrupted or crashes
 * its workers, it and all later calls fail until {@link TaskFuture#retry} succeeds. Calls cannot be cancelled.
 *
 * <p>Each call uses two tasks and stores the complete state for as long as the graph is kept. A program that reopens the
 * graph must either {@linkplain OpenGraph#replayingCalls replay its calls}, or cancel the graph and continue from
 * {@link #lastState}. This class is thread-safe.
 *
 * @param <S> the type of the object
 */
public final class Stateful<S> {

    private static final int STATE = 0;
    private static final int ANSWER = 1;
    private static final int THROWN = 2;

    /** Represents a {@code void} method of a stateful object that has no arguments. */
    @FunctionalInterface
    public interface Action0<S> extends Operation1<S, Void> {
        /** Runs the method on the object. */
        void run(S object) throws Exception;

        @Override
        default Void apply(S object) throws Exception {
            run(object);
            return null;
        }
    }

    /** Represents a {@code void} method of a stateful object that has one argument. */
    @FunctionalInterface
    public interface Action1<S, A> extends Operation2<S, A, Void> {
        /** Runs the method on the object with the given argument. */
        void run(S object, A a) throws Exception;

        @Override
        default Void apply(S object, A a) throws Exception {
            run(object, a);
            return null;
        }
    }

    private final OpenGraph graph;
    private final String name;
    private Task<S> state;
    private int calls;

    Stateful(OpenGraph graph, String name, Task<S> first) {
        this.graph = graph;
        this.name = name;
        this.state = graph.submit(first.withKey(key(name, 0)).impure()).task();
    }

    /** Queues a method call after all earlier calls, and returns its future without waiting. */
    public <R> TaskFuture<R> call(Operation1<S, R> method) {
        return invoke(method);
    }

    /** Queues a method call with a non-null argument, and returns its future without waiting. */
    public <A, R> TaskFuture<R> call(Operation2<S, A, R> method, A a, Task.NoMore... none) {
        return invoke(method, Task.literal(a));
    }

    /**
     * Blocks until the argument task finishes, and then queues a method call with that task's result. The result is
     * transferred directly between workers.
     *
     * @throws AkkordException if the argument task fails or is cancelled, in which case the method is not called
     */
    public <A, R> TaskFuture<R> call(Operation2<S, A, R> method, Task<A> a) {
        return invoke(method, a);
    }

    /**
     * Queues a method call with the results of two tasks, as described for {@link #call(Operation2, Task)}. Wrap a
     * plain value in {@link Task#literal}.
     */
    public <A, B, R> TaskFuture<R> call(Operation3<S, A, B, R> method, Task<A> a, Task<B> b) {
        return invoke(method, a, b);
    }

    /** Queues a call of a {@code void} method, and returns its future without waiting. */
    public TaskFuture<?> run(Action0<S> method) {
        return invoke(method);
    }

    /** Queues a call of a {@code void} method with a non-null argument, and returns its future without waiting. */
    public <A> TaskFuture<?> run(Action1<S, A> method, A a, Task.NoMore... none) {
        return invoke(method, Task.literal(a));
    }

    /**
     * Queues a call of a {@code void} method with the result of a task, as described for
     * {@link #call(Operation2, Task)}.
     */
    public <A> TaskFuture<?> run(Action1<S, A> method, Task<A> a) {
        return invoke(method, a);
    }

    /**
     * Returns a task that provides the object's state after all calls made so far. Tasks of the same graph read a copy
     * of that state and do not delay later calls.
     */
    public synchronized Task<S> state() {
        return state;
    }

    /**
     * Returns the last recorded state of an object in a graph that has completed, failed or been cancelled. The state
     * includes every call whose result was delivered. Pass it to {@link OpenGraph#statefulOf} to continue in a new
     * graph.
     *
     * @throws IllegalStateException if the graph has not finished
     * @throws GraphNotFoundException if the graph has no object with the given name
     * @throws TaskFailedException if the object was lost because its stored state is damaged or a call crashed its
     *     workers
     */
    public static <S> S lastState(GraphHandle<?> graph, String name, Class<S> type) {
        if (!Results.await(graph.status()).state().isFinal()) {
            throw new IllegalStateException("graph " + graph.id() + " has not ended, so " + name
                    + " may still change; cancel the graph, or wait for it to finish");
        }
        // Of a failed call the state may have been answered and damaged since: that is an error, and no older state.
        Set<String> ended = Results.await(graph.tasks()).stream()
                .filter(task -> task.state() == TaskStatus.State.COMPLETED || task.state() == TaskStatus.State.FAILED)
                .map(TaskStatus::key)
                .collect(Collectors.toSet());
        if (!ended.contains(key(name, 0))) {
            throw new GraphNotFoundException("graph " + graph.id() + " has no stateful object \"" + name
                    + "\"; check the name, or use the previous graph");
        }
        int last = 0;
        while (ended.contains(key(name, last + 1))) {
            last++;
        }
        Object result = Results.await(graph.result(key(name, last)));
        return type.cast(last == 0 ? result : ((Parts<?>) result).toList().get(STATE));
    }

    private <R> TaskFuture<R> invoke(Operation method, Task<?>... arguments) {
        List<TaskFuture<?>> computed = Stream.of(arguments)
                .filter(argument -> argument.kind() != Task.Kind.LITERAL)
                .<TaskFuture<?>>map(graph::submit)
                .toList();
        computed.forEach(Stateful::requireResult);
        return append(method, List.of(arguments));
    }

    /** A call that lacked an argument would be skipped, and so would all behind it. */
    private static void requireResult(TaskFuture<?> argument) {
        Results.await(argument.whenDone());
        if (Results.await(argument.status()).state() != TaskStatus.State.COMPLETED) {
            argument.await();
        }
    }

    private synchronized <R> TaskFuture<R> append(Operation method, List<Task<?>> arguments) {
        List<Task<?>> inputs =
                Stream.concat(Stream.of(state), arguments.stream()).toList();
        Task<Parts<S>> call = Task.<Parts<S>>of(Task.Kind.METHOD, Optional.of(method), inputs)
                .withKey(key(name, calls + 1))
                .impure();
        TaskFuture<R> answer = graph.submit(Task.of(
                Task.Kind.ANSWER, Optional.of(method), List.of(Task.part(call, ANSWER), Task.part(call, THROWN))));
        state = Task.part(call, STATE);
        calls++;
        return new CallFuture<>(answer);
    }

    private static String key(String name, int call) {
        return name + "@" + call;
    }

    @Override
    public String toString() {
        return "Stateful[" + name + " in " + graph.id() + "]";
    }
}

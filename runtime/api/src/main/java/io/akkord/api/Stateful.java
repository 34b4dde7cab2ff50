package io.akkord.api;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An object on the workers of an {@link OpenGraph}. Its methods run one at a time, in the order of the calls, and change it as they
 * would here. The object is a value like a task's result: what cannot travel cannot be in it.
 *
 * <p>An answer is given when the state that its call left is durable. So each call changes the state once, whatever is killed; one
 * that was under way begins again from the state before it. A call that throws changes nothing, its future fails, and the object
 * lives on. Calls cannot be cancelled. Safe for use by several threads.
 *
 * @param <S> class of the object
 */
public final class Stateful<S> {

    private static final int STATE = 0;
    private static final int ANSWER = 1;
    private static final int THROWN = 2;

    /** A method without arguments and without an answer. */
    @FunctionalInterface
    public interface Action0<S> extends Operation1<S, Void> {
        void run(S object) throws Exception;

        @Override
        default Void apply(S object) throws Exception {
            run(object);
            return null;
        }
    }

    /** A method of one argument without an answer. */
    @FunctionalInterface
    public interface Action1<S, A> extends Operation2<S, A, Void> {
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

    /** Calls a method, after all that were called before; does not wait for it. */
    public <R> TaskFuture<R> call(Operation1<S, R> method) {
        return invoke(method);
    }

    /** Calls a method with a value. */
    public <A, R> TaskFuture<R> call(Operation2<S, A, R> method, A a, Task.NoMore... none) {
        return invoke(method, Task.literal(a));
    }

    /**
     * Calls a method with the result of a task, which goes from worker to worker. Waits until that task is done; the call takes its
     * place in the order then.
     *
     * @throws AkkordException as the task's future does, if it has no result; no call is made
     */
    public <A, R> TaskFuture<R> call(Operation2<S, A, R> method, Task<A> a) {
        return invoke(method, a);
    }

    /** As {@link #call(Operation2, Task)}, with two tasks; {@link Task#literal} makes one of a value. */
    public <A, B, R> TaskFuture<R> call(Operation3<S, A, B, R> method, Task<A> a, Task<B> b) {
        return invoke(method, a, b);
    }

    /** As {@link #call(Operation1)}, for a {@code void} method. */
    public TaskFuture<?> run(Action0<S> method) {
        return invoke(method);
    }

    /** Calls a {@code void} method with a value. */
    public <A> TaskFuture<?> run(Action1<S, A> method, A a, Task.NoMore... none) {
        return invoke(method, Task.literal(a));
    }

    /** As {@link #call(Operation2, Task)}, for a {@code void} method. */
    public <A> TaskFuture<?> run(Action1<S, A> method, Task<A> a) {
        return invoke(method, a);
    }

    /** The object as the calls so far leave it, for tasks of the same graph. Each reads a copy, and holds up no call. */
    public synchronized Task<S> state() {
        return state;
    }

    /**
     * An object of a graph that has ended, in whatever way, as its last recorded call left it: the first state of an object in another
     * graph. Every call that was answered is in it.
     *
     * @throws IllegalStateException if the graph has not ended
     * @throws GraphNotFoundException if it has not made such an object
     * @throws TaskFailedException if the object was lost: its stored state is damaged, or a call ended its workers
     */
    public static <S> S lastState(GraphHandle<?> graph, String name, Class<S> type) {
        if (!Results.await(graph.status()).state().isFinal()) {
            throw new IllegalStateException("graph " + graph.id() + " has not ended, so " + name
                    + " may still change; cancel it, or wait for its end");
        }
        // Of a failed call the state may have been answered and damaged since: that is an error, and no older state.
        Set<String> ended = Results.await(graph.tasks()).stream()
                .filter(task -> task.state() == TaskStatus.State.COMPLETED || task.state() == TaskStatus.State.FAILED)
                .map(TaskStatus::key)
                .collect(Collectors.toSet());
        if (!ended.contains(key(name, 0))) {
            throw new GraphNotFoundException("graph " + graph.id() + " has made no stateful object \"" + name
                    + "\"; check the name, or take the graph before it");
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

package io.akkord.api;

import io.akkord.api.internal.Awaited;
import io.akkord.api.internal.CheckReturnValue;
import io.akkord.api.internal.Choice;
import io.akkord.api.internal.Declaration;
import io.akkord.api.internal.ExchangeInputs;
import io.akkord.api.internal.Redaction;
import io.akkord.api.internal.Snapshot;
import java.lang.invoke.MethodType;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Describes a function call whose arguments are values or the results of other tasks. Tasks are lazy and immutable:
 * building a task runs nothing, and each modifier returns a new task. Pass a task to a {@link Session} to run it
 * together with its dependencies.
 *
 * <pre>{@code
 * Task<Integer> tea = Task.call(String::length, "tea");
 * Task<Integer> cake = Task.call(String::length, "cake");
 * Task<String> total = Task.combine(Integer::sum, tea, cake).map(n -> n + " letters");
 * System.out.println(akkord.compute(total));
 * }</pre>
 *
 * <p>Arguments and results can be numbers, strings, booleans, arrays, collections, records and ordinary classes. An
 * argument that cannot be serialized is rejected at submission, and the error reports the path of the offending field.
 *
 * <p>Two {@code Task} objects are two tasks, even if they make the same call, unless they are {@link #mergeable()}.
 * A task has its arguments and captured values as they were when it was built.
 *
 * <p>Tasks are pure by default, so a lost result may be computed again. Use {@link #impure()} for a task that is not
 * deterministic, and {@link #effect()} for a task that changes an external system.
 *
 * @param <T> the type of the result
 */
@CheckReturnValue
public final class Task<T> {

    /**
     * Describes how a task derives its result from its inputs.
     *
     * <p>Code that is stored with graphs links to this name.
     *
     * @hidden
     */
    public enum Kind {
        /** Calls the operation with one argument for each input. */
        CALL,
        /** Applies an {@link Operation2} to all inputs from left to right. */
        FOLD,
        /** Collects the inputs into a list without calling an operation. */
        GATHER,
        /** Provides a constant value, which is embedded in the tasks that use it. */
        LITERAL,
        /** Calls an operation that returns another task, whose result becomes the result. See {@link Task#flatMap}. */
        GROW,
        /** Selects one of the {@link Parts} of the only input without calling an operation. */
        PART,
        /** Waits for an event outside the graph without occupying a worker slot. See {@link Awaited}. */
        AWAIT,
        /**
         * Calls a method of a {@link Stateful} object whose state is the first input. The result has three parts: the
         * new state, the return value and any exception.
         */
        METHOD,
        /**
         * Returns the value, or throws the exception, of a {@link #METHOD} task. The operation is used only to name the
         * task.
         */
        ANSWER
    }

    /**
     * Disambiguates overloads that accept both tasks and plain values. This enum has no constants, so always omit
     * parameters of this type. The compiler considers such an overload only if the overload that accepts only tasks
     * does not apply.
     */
    public enum NoMore {}

    private final Kind kind;
    private final Optional<Operation> operation;
    private final List<Task<?>> inputs;
    private final Optional<Object> literal;
    private final Optional<String> key;
    private final TaskOptions options;
    private final boolean isMergeable;

    /** Of the value of a literal, or of what the operation has captured; null if that cannot change. */
    private final @Nullable Snapshot snapshot;

    private final int hash = CreationOrder.next();

    private Task(
            Kind kind,
            Optional<Operation> operation,
            List<Task<?>> inputs,
            Optional<Object> literal,
            TaskOptions options,
            @Nullable Snapshot snapshot) {
        this.kind = kind;
        this.operation = operation;
        this.inputs = inputs;
        this.literal = literal;
        this.key = Optional.empty();
        this.options = options;
        this.isMergeable = false;
        this.snapshot = snapshot;
    }

    private Task(Task<T> original, Optional<String> key, TaskOptions options, boolean isMergeable) {
        this.kind = original.kind;
        this.operation = original.operation;
        this.inputs = original.inputs;
        this.literal = original.literal;
        this.snapshot = original.snapshot;
        this.key = key;
        this.options = options;
        this.isMergeable = isMergeable;
    }

    static <R> Task<R> of(Kind kind, Optional<Operation> operation, List<Task<?>> inputs) {
        return new Task<>(
                kind,
                operation,
                inputs,
                Optional.empty(),
                marked(kind, operation, TaskOptions.DEFAULT),
                Snapshot.ofCaptured(operation));
    }

    private static TaskOptions marked(Kind kind, Optional<Operation> operation, TaskOptions options) {
        Declaration declared =
                kind == Kind.CALL ? operation.flatMap(Declaration::of).orElse(null) : null;
        return declared == null ? options : declared.mark(options);
    }

    private static <R> Task<R> calling(Operation operation, @Nullable Object... arguments) {
        Task<?>[] inputs = new Task<?>[arguments.length];
        for (int i = 0; i < inputs.length; i++) {
            inputs[i] = argument(operation, arguments[i]);
        }
        return of(Kind.CALL, Optional.of(operation), List.of(inputs));
    }

    @SuppressWarnings("NullAway") // a literal refuses null
    private static Task<?> argument(Operation operation, @Nullable Object value) {
        return literal(
                value == null && Declaration.of(operation).isPresent() ? Declaration.Argument.NULL : value, operation);
    }

    static Task<?> keyed(String key, Kind kind, Operation operation, List<Task<?>> inputs) {
        return of(kind, Optional.of(operation), List.copyOf(inputs)).withKey(key);
    }

    /**
     * Returns a task whose result is the given value. Later changes to the value do not affect the task.
     *
     * <p>The value is embedded in the tasks that use it. For a large input that many graphs share, use
     * {@link Session#scatter}, which stores the value once.
     *
     * @param value a non-null value that Akkord can serialize
     * @throws IllegalArgumentException if the value is null; use an {@code Optional} for an absent value
     */
    public static <T> Task<T> literal(T value) {
        return literal(value, null);
    }

    private static <T> Task<T> literal(T value, @Nullable Operation reader) {
        if (value == null) {
            throw new IllegalArgumentException("the literal is null; pass an Optional or a placeholder value");
        }
        return new Task<>(
                Kind.LITERAL,
                Optional.empty(),
                List.of(),
                Optional.of(value),
                TaskOptions.DEFAULT,
                Snapshot.ofValue(value, reader));
    }

    /**
     * Returns a lazy task that calls an operation without arguments.
     *
     */
    public static <R> Task<R> call(Operation0<R> operation) {
        return of(Kind.CALL, Optional.of(operation), List.of());
    }

    /**
     * Returns a lazy task that calls the operation with the given argument. The operation runs on a worker when a
     * session computes this task or a task that depends on it. The argument is copied
     * now. To pass the result of another task instead, use {@link #map} or {@code combine}.
     *
     * <pre>{@code
     * Task<Integer> length = Task.call(String::length, "tea");
     * int three = akkord.compute(length);
     * }</pre>
     *
     * <p>This method corresponds to {@code delayed} in Dask. The task is pure and is not retried by default.
     *
     * @param operation a method reference or lambda, which must be deterministic unless the task is marked
     *     {@link #impure()} or {@link #effect()}
     * @param a the argument, which Akkord must be able to serialize
     * @throws IllegalArgumentException if the argument is null and the method is neither a {@link Step} nor a
     *     {@link Workflow}; use an {@code Optional} for an absent value
     * @see #withRetry
     */
    public static <A, R> Task<R> call(Operation1<A, R> operation, A a) {
        return of(Kind.CALL, Optional.of(operation), List.of(argument(operation, a)));
    }

    /**
     * Returns a lazy task that calls the operation with the given arguments.
     *
     * @throws IllegalArgumentException if an argument is null and the method is neither a {@link Step} nor a
     *     {@link Workflow}
     * @see #call(Operation1, Object)
     */
    public static <A, B, R> Task<R> call(Operation2<A, B, R> operation, A a, B b) {
        return calling(operation, a, b);
    }

    /**
     * Returns a lazy task that calls the operation with the given arguments.
     *
     * @throws IllegalArgumentException if an argument is null and the method is neither a {@link Step} nor a
     *     {@link Workflow}
     * @see #call(Operation1, Object)
     */
    public static <A, B, C, R> Task<R> call(Operation3<A, B, C, R> operation, A a, B b, C c) {
        return calling(operation, a, b, c);
    }

    /**
     * Returns a lazy task that calls the operation with the given arguments.
     *
     * @throws IllegalArgumentException if an argument is null and the method is neither a {@link Step} nor a
     *     {@link Workflow}
     * @see #call(Operation1, Object)
     */
    public static <A, B, C, D, R> Task<R> call(Operation4<A, B, C, D, R> operation, A a, B b, C c, D d) {
        return calling(operation, a, b, c, d);
    }

    /**
     * Returns a lazy task that calls the operation with the given arguments.
     *
     * @throws IllegalArgumentException if an argument is null and the method is neither a {@link Step} nor a
     *     {@link Workflow}
     * @see #call(Operation1, Object)
     */
    public static <A, B, C, D, E, R> Task<R> call(Operation5<A, B, C, D, E, R> operation, A a, B b, C c, D d, E e) {
        return calling(operation, a, b, c, d, e);
    }

    /**
     * Returns a lazy task that calls the operation with the given arguments.
     *
     * @throws IllegalArgumentException if an argument is null and the method is neither a {@link Step} nor a
     *     {@link Workflow}
     * @see #call(Operation1, Object)
     */
    public static <A, B, C, D, E, F, R> Task<R> call(
            Operation6<A, B, C, D, E, F, R> operation, A a, B b, C c, D d, E e, F f) {
        return calling(operation, a, b, c, d, e, f);
    }

    /**
     * Returns a lazy task that calls the operation with the given arguments.
     *
     * @throws IllegalArgumentException if an argument is null and the method is neither a {@link Step} nor a
     *     {@link Workflow}
     * @see #call(Operation1, Object)
     */
    public static <A, B, C, D, E, F, G, R> Task<R> call(
            Operation7<A, B, C, D, E, F, G, R> operation, A a, B b, C c, D d, E e, F f, G g) {
        return calling(operation, a, b, c, d, e, f, g);
    }

    /**
     * Returns a lazy task that calls the operation with the given arguments.
     *
     * @throws IllegalArgumentException if an argument is null and the method is neither a {@link Step} nor a
     *     {@link Workflow}
     * @see #call(Operation1, Object)
     */
    public static <A, B, C, D, E, F, G, H, R> Task<R> call(
            Operation8<A, B, C, D, E, F, G, H, R> operation, A a, B b, C c, D d, E e, F f, G g, H h) {
        return calling(operation, a, b, c, d, e, f, g, h);
    }

    /**
     * Returns a lazy task that calls a method without a result. The task's result is null. It is an {@linkplain #effect()
     * effect} unless the method is a {@link Workflow}.
     */
    public static Task<Void> run(Procedure0 procedure) {
        return running(calling(procedure));
    }

    /** Returns a lazy task that calls a method without a result, as described for {@link #run(Procedure0)}. */
    public static <A> Task<Void> run(Procedure1<A> procedure, A a) {
        return running(calling(procedure, new Object[] {a}));
    }

    /** Returns a lazy task that calls a method without a result, as described for {@link #run(Procedure0)}. */
    public static <A, B> Task<Void> run(Procedure2<A, B> procedure, A a, B b) {
        return running(calling(procedure, a, b));
    }

    /** Returns a lazy task that calls a method without a result, as described for {@link #run(Procedure0)}. */
    public static <A, B, C> Task<Void> run(Procedure3<A, B, C> procedure, A a, B b, C c) {
        return running(calling(procedure, a, b, c));
    }

    /** Returns a lazy task that calls a method without a result, as described for {@link #run(Procedure0)}. */
    public static <A, B, C, D> Task<Void> run(Procedure4<A, B, C, D> procedure, A a, B b, C c, D d) {
        return running(calling(procedure, a, b, c, d));
    }

    private static Task<Void> running(Task<Void> call) {
        return call.options.impure() ? call : call.effect();
    }

    /**
     * Returns a lazy task that runs the {@link Workflow} with this name. The calling program needs none of its classes. The
     * task fails if no worker has such a workflow with this number of parameters.
     *
     * @param name the declared name of the workflow
     * @param arguments its arguments, which may be null. A string for a parameter of another type is read as JSON
     */
    public static Task<Object> workflow(String name, @Nullable Object... arguments) {
        return calling(new Declaration.Reference(new Declaration(true, name), arguments.length), arguments);
    }

    /**
     * Returns a lazy task that calls the operation with the results of two tasks. The input tasks can run in parallel,
     * and the operation starts when both results are available. If an input fails, the operation does not run. Use
     * {@link #literal} to turn a plain value into an input task.
     *
     * <pre>{@code
     * Task<Integer> sum = Task.combine(Integer::sum, Task.call(String::length, "tea"), Task.literal(10));
     * }</pre>
     *
     * <p>Overloads accept up to eight tasks. Use {@link #gather} or {@link #reduce} for a list of tasks.
     *
     * @param operation the function that a worker calls with both results
     * @param a the task that provides the first argument
     * @param b the task that provides the second argument
     */
    public static <A, B, R> Task<R> combine(Operation2<A, B, R> operation, Task<A> a, Task<B> b) {
        return of(Kind.CALL, Optional.of(operation), List.of(a, b));
    }

    /**
     * Returns a lazy task that calls the operation with the results of the given tasks, in argument order.
     *
     * @see #combine(Operation2, Task, Task)
     */
    public static <A, B, C, R> Task<R> combine(Operation3<A, B, C, R> operation, Task<A> a, Task<B> b, Task<C> c) {
        return of(Kind.CALL, Optional.of(operation), List.of(a, b, c));
    }

    /**
     * Returns a lazy task that calls the operation with the results of the given tasks, in argument order.
     *
     * @see #combine(Operation2, Task, Task)
     */
    public static <A, B, C, D, R> Task<R> combine(
            Operation4<A, B, C, D, R> operation, Task<A> a, Task<B> b, Task<C> c, Task<D> d) {
        return of(Kind.CALL, Optional.of(operation), List.of(a, b, c, d));
    }

    /**
     * Returns a lazy task that calls the operation with the results of the given tasks, in argument order.
     *
     * @see #combine(Operation2, Task, Task)
     */
    public static <A, B, C, D, E, R> Task<R> combine(
            Operation5<A, B, C, D, E, R> operation, Task<A> a, Task<B> b, Task<C> c, Task<D> d, Task<E> e) {
        return of(Kind.CALL, Optional.of(operation), List.of(a, b, c, d, e));
    }

    /**
     * Returns a lazy task that calls the operation with the results of the given tasks, in argument order.
     *
     * @see #combine(Operation2, Task, Task)
     */
    public static <A, B, C, D, E, F, R> Task<R> combine(
            Operation6<A, B, C, D, E, F, R> operation,
            Task<A> a,
            Task<B> b,
            Task<C> c,
            Task<D> d,
            Task<E> e,
            Task<F> f) {
        return of(Kind.CALL, Optional.of(operation), List.of(a, b, c, d, e, f));
    }

    /**
     * Returns a lazy task that calls the operation with the results of the given tasks, in argument order.
     *
     * @see #combine(Operation2, Task, Task)
     */
    public static <A, B, C, D, E, F, G, R> Task<R> combine(
            Operation7<A, B, C, D, E, F, G, R> operation,
            Task<A> a,
            Task<B> b,
            Task<C> c,
            Task<D> d,
            Task<E> e,
            Task<F> f,
            Task<G> g) {
        return of(Kind.CALL, Optional.of(operation), List.of(a, b, c, d, e, f, g));
    }

    /**
     * Returns a lazy task that calls the operation with the results of the given tasks, in argument order.
     *
     * @see #combine(Operation2, Task, Task)
     */
    public static <A, B, C, D, E, F, G, H, R> Task<R> combine(
            Operation8<A, B, C, D, E, F, G, H, R> operation,
            Task<A> a,
            Task<B> b,
            Task<C> c,
            Task<D> d,
            Task<E> e,
            Task<F> f,
            Task<G> g,
            Task<H> h) {
        return of(Kind.CALL, Optional.of(operation), List.of(a, b, c, d, e, f, g, h));
    }

    /**
     * Returns a lazy task that calls the operation with a mix of task results and non-null values. Omit the
     * {@code none} parameter, which only disambiguates the overloads.
     */
    public static <A, B, R> Task<R> combine(Operation2<A, B, R> operation, Task<A> a, B b, NoMore... none) {
        return mixed(operation, a, b);
    }

    /**
     * Returns a lazy task that calls the operation with a mix of task results and non-null values. Omit the
     * {@code none} parameter, which only disambiguates the overloads.
     */
    public static <A, B, R> Task<R> combine(Operation2<A, B, R> operation, A a, Task<B> b, NoMore... none) {
        return mixed(operation, a, b);
    }

    /**
     * Returns a lazy task that calls the operation with a mix of task results and non-null values. Omit the
     * {@code none} parameter, which only disambiguates the overloads.
     */
    public static <A, B, C, R> Task<R> combine(
            Operation3<A, B, C, R> operation, Task<A> a, Task<B> b, C c, NoMore... none) {
        return mixed(operation, a, b, c);
    }

    /**
     * Returns a lazy task that calls the operation with a mix of task results and non-null values. Omit the
     * {@code none} parameter, which only disambiguates the overloads.
     */
    public static <A, B, C, R> Task<R> combine(
            Operation3<A, B, C, R> operation, Task<A> a, B b, Task<C> c, NoMore... none) {
        return mixed(operation, a, b, c);
    }

    /**
     * Returns a lazy task that calls the operation with a mix of task results and non-null values. Omit the
     * {@code none} parameter, which only disambiguates the overloads.
     */
    public static <A, B, C, R> Task<R> combine(
            Operation3<A, B, C, R> operation, A a, Task<B> b, Task<C> c, NoMore... none) {
        return mixed(operation, a, b, c);
    }

    /**
     * Returns a lazy task that calls the operation with a mix of task results and non-null values. Omit the
     * {@code none} parameter, which only disambiguates the overloads.
     */
    public static <A, B, C, R> Task<R> combine(Operation3<A, B, C, R> operation, Task<A> a, B b, C c, NoMore... none) {
        return mixed(operation, a, b, c);
    }

    /**
     * Returns a lazy task that calls the operation with a mix of task results and non-null values. Omit the
     * {@code none} parameter, which only disambiguates the overloads.
     */
    public static <A, B, C, R> Task<R> combine(Operation3<A, B, C, R> operation, A a, Task<B> b, C c, NoMore... none) {
        return mixed(operation, a, b, c);
    }

    /**
     * Returns a lazy task that calls the operation with a mix of task results and non-null values. Omit the
     * {@code none} parameter, which only disambiguates the overloads.
     */
    public static <A, B, C, R> Task<R> combine(Operation3<A, B, C, R> operation, A a, B b, Task<C> c, NoMore... none) {
        return mixed(operation, a, b, c);
    }

    /** Where a parameter is an Object, a task fits as a value too: it is its result that is meant. */
    private static <R> Task<R> mixed(Operation operation, Object... arguments) {
        return of(
                Kind.CALL,
                Optional.of(operation),
                Stream.of(arguments)
                        .<Task<?>>map(each -> each instanceof Task<?> task ? task : argument(operation, each))
                        .toList());
    }

    /**
     * Selects one part of a partitioned result. A task that reads the part does not transfer or decode the other parts,
     * and fails if the part does not exist. The selection is scheduled as a separate task only if it is an output, has
     * a key or options, or is read by {@code flatMap} or another part.
     *
     * @param whole the task that produces all parts
     * @param index the zero-based index of the part
     * @throws IllegalArgumentException if the index is negative
     * @see Parts#exchange
     */
    public static <T> Task<T> part(Task<Parts<T>> whole, int index) {
        if (index < 0 || index >= ExchangeInputs.LAST_PART) {
            throw new IllegalArgumentException("the index of the part is " + index
                    + "; it must be at least 0 and less than " + ExchangeInputs.LAST_PART);
        }
        return selecting(whole, index);
    }

    static <T> Task<T> selecting(Task<?> whole, int index) {
        return new Task<>(Kind.PART, Optional.empty(), List.of(whole), Optional.of(index), TaskOptions.DEFAULT, null);
    }

    /**
     * Returns a task that collects the results of the given tasks into a list, in the same order.
     *
     * <p>The tasks can run in parallel, and a failure of any task fails the list. Use {@link #reduce} if you need only
     * an aggregate, because a reduction does not collect all results in one place.
     *
     * <pre>{@code
     * List<Task<Integer>> lengths = List.of(Task.call(String::length, "tea"), Task.literal(4));
     * List<Integer> values = akkord.compute(Task.gather(lengths));
     * }</pre>
     *
     * @param tasks the tasks to collect; the list is copied and must not contain null
     */
    public static <T> Task<List<T>> gather(List<Task<T>> tasks) {
        return of(Kind.GATHER, Optional.empty(), List.copyOf(tasks));
    }

    /**
     * Returns a task that combines many results in a parallel tree reduction. Each task in the tree folds up to
     * {@code fanIn} adjacent results from left to right. The operation must therefore be associative, but need not be
     * commutative.
     *
     * <pre>{@code
     * List<Task<Integer>> lengths = Stream.of("tea", "tart", "cake")
     *     .map(word -> Task.call(String::length, word))
     *     .toList();
     * int total = akkord.compute(Task.reduce(lengths, 8, Integer::sum));
     * }</pre>
     *
     * @param tasks the tasks whose results are combined, in list order
     * @param fanIn the maximum number of inputs per task, at least 2; a larger value creates fewer tasks with more
     *     inputs each
     * @param operation an associative function that combines two adjacent results
     * @return the root of the tree, or the given task itself if the list has only one element
     * @throws IllegalArgumentException if the list is empty or the fan-in is less than 2
     */
    public static <T> Task<T> reduce(List<Task<T>> tasks, int fanIn, Operation2<T, T, T> operation) {
        if (tasks.isEmpty()) {
            throw new IllegalArgumentException("there is nothing to reduce: the list of tasks is empty");
        }
        if (fanIn < 2) {
            throw new IllegalArgumentException("the fan-in is " + fanIn + "; it must be at least 2");
        }
        List<Task<T>> level = List.copyOf(tasks);
        while (level.size() > 1) {
            List<Task<T>> next = new ArrayList<>(level.size() / fanIn + 1);
            for (int i = 0; i < level.size(); i += fanIn) {
                List<Task<T>> group = level.subList(i, Math.min(i + fanIn, level.size()));
                next.add(group.size() == 1 ? group.getFirst() : fold(group, operation));
            }
            level = next;
        }
        return level.getFirst();
    }

    /**
     * Returns a single task that combines all results from left to right. Use {@link #reduce} to combine results in
     * parallel.
     *
     * @param tasks the tasks whose results are combined; the first result is the initial value
     * @param operation a function of the accumulated value and the next result, which need not be associative
     * @throws IllegalArgumentException if the list is empty
     */
    public static <T> Task<T> fold(List<Task<T>> tasks, Operation2<T, T, T> operation) {
        if (tasks.isEmpty()) {
            throw new IllegalArgumentException("there is nothing to fold: the list of tasks is empty");
        }
        return of(Kind.FOLD, Optional.of(operation), List.copyOf(tasks));
    }

    /**
     * Returns a lazy task that applies the operation to the result of this task. The new task has default options, so
     * it does not inherit a retry policy or the {@code effect()} marker. Akkord may fuse a chain of {@code map} calls
     * into one scheduled task.
     *
     * <pre>{@code
     * Task<Integer> length = Task.call(String::strip, " tea ").map(String::length);
     * }</pre>
     *
     * @param next the function to run on a worker; it is not called if this task fails
     * @see #flatMap(Operation1)
     */
    public <R> Task<R> map(Operation1<T, R> next) {
        return of(Kind.CALL, Optional.of(next), List.of(this));
    }

    /**
     * Returns a task that decides at run time which tasks run next. The operation receives this task's result and
     * returns another task, which is added to the graph with its dependencies and provides the final result. Calls can
     * be nested 10,000 levels deep. Use {@link #gather} to return several tasks.
     *
     * <pre>{@code
     * Task<Integer> length = Task.call(String::strip, " tea ")
     *     .flatMap(text -> text.isEmpty() ? Task.literal(0) : Task.call(String::length, text));
     * }</pre>
     *
     * <p>Once the returned tasks are recorded, the operation is never called again, so it need not be deterministic.
     * The returned tasks and their literals are limited to 64 MiB and must not reuse keys of the graph. A large
     * argument that is passed unchanged to {@link #literal} does not count toward the limit and is not transferred
     * again.
     *
     * @param next a function that runs on a worker and returns the task to continue with, or a {@link #literal} for a
     *     final value
     */
    public <R> Task<R> flatMap(Operation1<T, Task<R>> next) {
        return of(Kind.GROW, Optional.of(next), List.of(this));
    }

    /**
     * Returns a task that chooses the next tasks from two results, as described for {@link #flatMap(Operation1)}.
     *
     * @param next a function that runs on a worker and returns the task to continue with, or a {@link #literal} for a
     *     final value
     * @param a the task that provides the first argument
     * @param b the task that provides the second argument
     */
    public static <A, B, R> Task<R> flatMap(Operation2<A, B, Task<R>> next, Task<A> a, Task<B> b) {
        return of(Kind.GROW, Optional.of(next), List.of(a, b));
    }

    /**
     * Returns a task that chooses the next tasks from three results, as described for {@link #flatMap(Operation1)}.
     *
     * @param next a function that runs on a worker and returns the task to continue with, or a {@link #literal} for a
     *     final value
     * @param a the task that provides the first argument
     * @param b the task that provides the second argument
     * @param c the task that provides the third argument
     */
    public static <A, B, C, R> Task<R> flatMap(Operation3<A, B, C, Task<R>> next, Task<A> a, Task<B> b, Task<C> c) {
        return of(Kind.GROW, Optional.of(next), List.of(a, b, c));
    }

    /**
     * Returns a task that falls back to a handler if this task or one of its dependencies throws the given exception
     * type. The handler returns the task that provides the result instead, such as a default value or a compensation.
     *
     * <pre>{@code
     * Task<Integer> number = Task.literal("ten")
     *     .map(Integer::parseInt)
     *     .recover(NumberFormatException.class, failure -> Task.literal(0));
     * }</pre>
     *
     * <p>A handled failure does not fail the graph, and tasks that only the failed task needed are cancelled. The
     * handler's tasks are recorded as for {@link #flatMap}. A cancellation does not invoke the handler.
     *
     * @param type the exception type to handle, including its subclasses
     * @param handler a function that receives the exception and returns the replacement task
     * @see #withRetry
     * @see #onCancel
     */
    public <E extends Throwable> Task<T> recover(Class<E> type, Operation1<E, Task<T>> handler) {
        return choosing(Choice.RECOVER, Optional.of(handler), List.of(this, literal(type.getName())));
    }

    /**
     * Returns a task with the result or the failure of whichever given task finishes first. The winner is recorded, so
     * it stays the same after a restart. If several of the tasks are waits whose signals have arrived already, the oldest
     * signal wins. In a {@link Workflow}, that includes waits whose values are converted by {@link #map}.
     *
     * <p>The other tasks are cancelled unless another task needs them, and their signals are passed on to the next
     * waiting tasks. An effect that has already started finishes its current attempt.
     *
     * <p>An effect can therefore change an external system even after it has lost the race. To prevent that, race only
     * timers and signals, and run the effect after the winner is known. A {@link Workflow} can also compute the same
     * {@code Task} object after the race, which gives it the outcome of that one effect.
     *
     * <pre>{@code
     * Task<String> reply = Task.awaiting("reply", String.class);
     * Task<String> silence = Task.after(Duration.ofDays(1)).map(due -> "no reply");
     * Task<String> outcome = Task.first(reply, silence);
     * }</pre>
     *
     * @param tasks the competing tasks, at least one
     * @throws IllegalArgumentException if no task is given
     * @see #within
     */
    @SafeVarargs
    @SuppressWarnings("varargs") // the array is only copied
    public static <T> Task<T> first(Task<? extends T>... tasks) {
        return first(List.of(tasks));
    }

    /**
     * Returns a task with the outcome of whichever task in the list finishes first, as described for
     * {@link #first(Task...)}.
     *
     * @param tasks the competing tasks, at least one
     * @throws IllegalArgumentException if the list is empty
     * @see #within
     */
    public static <T> Task<T> first(List<? extends Task<? extends T>> tasks) {
        if (tasks.isEmpty()) {
            throw new IllegalArgumentException("Task.first needs at least one task, but the list of tasks is empty");
        }
        return choosing(Choice.FIRST, Optional.empty(), List.copyOf(tasks));
    }

    /**
     * Returns a task that applies a timeout to this task and all its dependencies. The timeout starts when the task is
     * added to its graph, and survives restarts. When it expires, the unfinished tasks are cancelled as in
     * {@link #first}, and the returned task fails with {@link WaitTimeoutException}.
     *
     * <p>An expired timeout is final, even if you resume the graph with {@link GraphHandle#retry}. Use
     * {@link #withDeadline} to limit each attempt of a single operation instead.
     *
     * <pre>{@code
     * Task<String> reply = Task.awaiting("reply", String.class).within(Duration.ofHours(1));
     * }</pre>
     *
     * @param limit the total time allowed, including waiting and retries; a negative duration counts as zero
     * @throws IllegalArgumentException if the duration exceeds 365,000 days
     */
    public Task<T> within(Duration limit) {
        return choosing(Choice.WITHIN, Optional.empty(), List.of(this, after(limit)));
    }

    /**
     * Returns a task that has the result of this task and runs a cleanup if it is cancelled. The cleanup starts after
     * the effects in progress have finished. It runs even if this task has not started, but not if this task has
     * completed or failed.
     *
     * <p>The cleanup also runs when this task loses a race or exceeds the timeout of {@link #within}, and it must
     * tolerate having nothing to undo. {@link GraphHandle#terminate}, {@link Session#delete} and
     * {@link GraphOptions#withFailFast} skip the cleanup.
     *
     * @param cleanUp an operation that returns the cleanup task
     * @see #recover
     */
    public Task<T> onCancel(Operation0<Task<?>> cleanUp) {
        return choosing(Choice.ON_CANCEL, Optional.of(cleanUp), List.of(this));
    }

    private static <T> Task<T> choosing(Choice choice, Optional<Operation> operation, List<Task<?>> inputs) {
        Kind kind = operation.isPresent() ? Kind.GROW : Kind.GATHER;
        return new Task<>(
                kind, operation, inputs, Optional.of(choice), TaskOptions.DEFAULT, Snapshot.ofCaptured(operation));
    }

    /**
     * Returns a durable timer whose result is the time at which it was due. The delay starts when the task is added to
     * its graph. The timer survives restarts and occupies no worker slot. Each call creates a separate timer.
     *
     * <p>Timers are checked ten times per second and never fire early. A timer that became due while no coordinator was
     * running fires as soon as its graph is recovered. To start a delay after another step, use {@link #delayedBy}.
     *
     * <pre>{@code
     * Task<String> reminder = Task.after(Duration.ofDays(3)).map(due -> "reminder due at " + due);
     * }</pre>
     *
     * @param delay the time to wait; a negative duration counts as zero
     * @throws IllegalArgumentException if the delay exceeds 365,000 days
     */
    public static Task<Instant> after(Duration delay) {
        return Task.<Instant>awaiting(new Awaited.Delay(delay)).impure();
    }

    /**
     * Returns a durable timer that fires at the given time on the coordinator's clock, rounded up to a millisecond. A
     * time in the past fires immediately.
     *
     * @param time the earliest time at which the timer fires
     * @return a task whose result is the due time, even if the timer fires late
     * @throws IllegalArgumentException if the time is more than about 8,000 years from 1970
     * @see Session#schedule(String, Schedule, Task)
     */
    public static Task<Instant> at(Instant time) {
        return awaiting(new Awaited.Time(time));
    }

    /**
     * Returns a task that passes on this task's result after a delay. The delay starts when the result is available,
     * and uses a durable timer like {@link #after}.
     *
     * @param delay the time to wait; a negative duration counts as zero
     * @throws IllegalArgumentException if the delay exceeds 365,000 days
     */
    public Task<T> delayedBy(Duration delay) {
        return Task.<T>awaiting(new Awaited.Delay(delay), this).impure();
    }

    /**
     * Returns a task that waits indefinitely for a {@linkplain Session#signal signal} to its graph, and whose result is
     * the signal's value. The wait survives restarts and occupies no worker slot. Each call creates a separate task
     * that consumes the oldest unconsumed signal of that name, including a signal that arrived earlier.
     *
     * <pre>{@code
     * akkord.submit("order-7", Task.awaiting("approved", Boolean.class).map(ok -> ok ? "ship" : "drop"));
     * akkord.signal("order-7", "approved", true);
     * }</pre>
     *
     * @param signal the name of the signal, with 1 to 200 characters
     * @param type the class of the signal's value; a primitive class stands for its wrapper class
     * @throws IllegalArgumentException if the name is empty, too long or not valid Unicode
     */
    public static <T> Task<T> awaiting(String signal, Class<T> type) {
        return Task.<T>awaiting(new Awaited.Signal(signal, nameOf(type), Optional.empty()))
                .impure();
    }

    /**
     * Returns a task that waits for a signal with a timeout. The result is empty if no signal arrives in time. The
     * timeout starts when the task is added to its graph.
     *
     * @param signal the name of the signal, with 1 to 200 characters
     * @param type the class of the signal's value; a primitive class stands for its wrapper class
     * @param limit the timeout, at most 365,000 days; a negative duration counts as zero
     * @throws IllegalArgumentException if the name is invalid or the timeout is too long
     * @see #awaiting(String, Class)
     */
    public static <T> Task<Optional<T>> awaiting(String signal, Class<T> type, Duration limit) {
        return Task.<Optional<T>>awaiting(new Awaited.Signal(signal, nameOf(type), Optional.of(limit)))
                .impure();
    }

    /**
     * Returns a task that reads a durable result of another graph, and waits for that result without occupying a worker
     * slot. Once read, the result remains available even if the other graph is deleted. The task fails if the producing
     * task fails, the graph is unknown, or the value has a different type.
     *
     * @param graph the id of the producing graph; use {@link GraphId#of} to convert a name
     * @param key the key of a {@link #checkpointed()} task or the name of an output; a single output without a key is
     *     named {@code result}
     * @param type the class of the result; a primitive class stands for its wrapper class
     * @see Session#publish
     */
    public static <T> Task<T> of(GraphId graph, String key, Class<T> type) {
        return awaiting(new Awaited.Result(graph, key, nameOf(type)));
    }

    /**
     * Returns a task like {@link #of(GraphId, String, Class)} that does not check the type of the result. Use this
     * overload for generic types such as {@code List<String>}.
     *
     * @param graph the id of the producing graph; use {@link GraphId#of} to convert a name
     * @param key the key of a {@link #checkpointed()} task or the name of an output
     * @see Session#publish
     */
    public static <T> Task<T> of(GraphId graph, String key) {
        return awaiting(new Awaited.Result(graph, key, Object.class.getName()));
    }

    static <T> Task<T> awaiting(Awaited what, Task<?>... inputs) {
        return new Task<>(Kind.AWAIT, Optional.empty(), List.of(inputs), Optional.of(what), TaskOptions.DEFAULT, null);
    }

    static String nameOf(Class<?> type) {
        return MethodType.methodType(type).wrap().returnType().getName();
    }

    /**
     * Returns a copy with a key that identifies the task in errors, in {@code akkord result} and in
     * {@code akkord explain}. The key must be unique in the graph. Fusion never eliminates a task that has a key. If it
     * contains credentials, such as the signature of a URL, they are masked, but the key as given still finds the task.
     *
     * @param value the key, with 1 to 1,000 characters
     * @throws IllegalArgumentException if the key is empty, exceeds 1,000 characters or contains a NUL character
     * @see GraphHandle#result(String)
     */
    public Task<T> withKey(String value) {
        String stored = Redaction.name(value);
        if (stored.isEmpty() || stored.length() > 1000 || stored.indexOf('\0') >= 0) {
            throw new IllegalArgumentException(
                    "a key must have 1 to 1000 characters and no NUL; this one has " + stored.length() + " characters");
        }
        return new Task<>(this, Optional.of(stored), options, isMergeable);
    }

    /**
     * Returns a copy in which the given options replace all current options. A delay or a wait for a signal remains
     * impure, and a {@link Step} or {@link Workflow} keeps its mark.
     *
     * @param value the complete options; derive them from {@link #options()} to keep an earlier retry policy or
     *     {@code effect()} marker
     */
    public Task<T> withOptions(TaskOptions value) {
        return new Task<>(
                this,
                key,
                kind == Kind.AWAIT && options.impure() ? value.asImpure() : marked(kind, operation, value),
                isMergeable);
    }

    /**
     * Returns a copy that is retried according to the policy when its operation throws. By default, a task fails at its
     * first exception. The policy applies only to this task, not to its inputs.
     *
     * <p>The attempt count and the backoff survive a restart, except during the first five seconds of a pure task's
     * retries. Every attempt of an effect has the same {@link EffectToken}.
     *
     * <pre>{@code
     * Task<Integer> length = Task.call(String::length, "tea").withRetry(RetryPolicy.tries(5));
     * }</pre>
     *
     * @param policy the policy, which replaces any earlier policy of this task
     * @throws IllegalStateException if this task only waits or delegates to other tasks, as {@link #flatMap} does
     * @see #recover
     */
    public Task<T> withRetry(RetryPolicy policy) {
        requireOwnWork("withRetry", "give the retry policy to each step that may fail");
        return withOptions(options.withRetry(policy));
    }

    /**
     * Returns a copy whose attempts are interrupted when they run longer than the given positive duration. Use
     * {@link #within} to limit the total time of a task and its dependencies.
     *
     * <p>By default, an attempt has no deadline. A retry policy treats an exceeded deadline as a
     * {@link java.util.concurrent.TimeoutException}. The deadline is paused while the task waits for subtasks, and has
     * no effect in a test session.
     *
     * @param deadline the maximum run time of each attempt
     * @throws IllegalStateException if this task only waits or delegates to other tasks, as {@link #flatMap} does
     * @throws IllegalArgumentException if the duration is zero or negative
     */
    public Task<T> withDeadline(Duration deadline) {
        requireOwnWork("withDeadline", "use within(...) to limit the total time");
        return withOptions(options.withDeadline(deadline));
    }

    private void requireOwnWork(String option, String advice) {
        if (kind == Kind.GROW) {
            throw new IllegalStateException(option + " would not apply to the tasks that this operation returns; "
                    + advice + ". If only the operation itself is meant, use withOptions(task.options()." + option
                    + "(...))");
        }
        if (kind == Kind.AWAIT || choice().isPresent()) {
            throw new IllegalStateException(option + " would have no effect, because this task only waits for "
                    + (kind == Kind.AWAIT ? "a time, a signal or another graph" : "other tasks") + "; " + advice);
        }
    }

    /**
     * Returns a copy that runs before ready tasks with a lower priority. The default priority is 0.
     *
     * <p>The priority also decides which waiting task gets the next permit of a {@linkplain #withLimit limit}. Running
     * tasks are never preempted.
     *
     * @param priority any integer; use a negative value to run after tasks with the default priority
     * @see Ordering
     */
    public Task<T> withPriority(int priority) {
        return withOptions(options.withPriority(priority));
    }

    /**
     * Returns a copy that needs a permit from a cluster-wide semaphore to run. Waiting for the permit occupies no
     * worker slot. The {@link Limit} applies only to this task's operation, not to its inputs or to tasks that it
     * returns.
     *
     * <p>Each attempt holds a permit until its operation returns, and no permit is held during a retry backoff. A free
     * permit goes to the task with the highest priority, and then to the graph that was submitted first. The limit can
     * be exceeded temporarily if a worker is disconnected for longer than its lease.
     *
     * <pre>{@code
     * Task<Integer> query = Task.call(String::length, "tea").withLimit("database", 4);
     * }</pre>
     *
     * @param name the name of the semaphore, which all graphs and clients share
     * @param atOnce the maximum number of concurrent attempts, from 1 to 10,000
     * @throws IllegalArgumentException if the name does not have 1 to 100 characters, a value is out of range, or the
     *     task would have more than eight limits and rates
     * @see #withRate
     */
    public Task<T> withLimit(String name, int atOnce) {
        return withOptions(options.withLimit(name, atOnce));
    }

    /**
     * Returns a copy that is subject to a cluster-wide rate limit. Among all tasks that use the name, at most
     * {@code tries} attempts start within any interval of length {@code period}, including retries.
     *
     * <p>Rates with the same name but different periods are counted separately, so you can combine a short and a long
     * period. Actual throughput stays slightly below the configured rate.
     *
     * <pre>{@code
     * Task<Integer> request = Task.call(String::length, "tea")
     *     .withRate("geocoder", 10, Duration.ofSeconds(1))
     *     .withRate("geocoder", 5_000, Duration.ofDays(1));
     * }</pre>
     *
     * @param name the name of the rate limit, which all graphs and clients share
     * @param tries the maximum number of attempts per period, from 1 to 10,000
     * @param period the length of the interval in whole milliseconds, from 1 ms to 366 days
     * @throws IllegalArgumentException if the name does not have 1 to 100 characters, a value is out of range, or the
     *     task would have more than eight limits and rates
     * @see #withLimit
     */
    public Task<T> withRate(String name, int tries, Duration period) {
        return withOptions(options.withRate(name, tries, period));
    }

    /**
     * Returns a copy whose result is stored durably regardless of its size, so that losing a worker does not cause a
     * recomputation.
     *
     * <p>By default, a pure task's result is stored only if it is small, and a lost large result is recomputed from its
     * inputs. A checkpointed task with a key can also be read by other graphs through
     * {@link #of(GraphId, String, Class)}.
     *
     * @see GraphOptions#withDurability
     */
    public Task<T> checkpointed() {
        return withOptions(options.withCheckpoint());
    }

    /**
     * Returns a copy that is marked as not deterministic, for example because it reads a clock or a database. Its result
     * reaches other tasks and clients only after its completion is
     * recorded, and a recorded task never runs again. Use {@link #effect()} if the operation changes an external
     * system.
     */
    public Task<T> impure() {
        return withOptions(options.asImpure());
    }

    /**
     * Returns a copy that is marked as changing an external system, for example by writing a file or calling a service.
     * An effect starts only when its inputs are durable, so every attempt receives the same arguments. It never gets a
     * speculative copy, is not moved once it has started, and never runs again once its completion is recorded.
     *
     * <p>If a process crashes before the completion is recorded, the effect runs again with the same
     * {@link EffectToken}. Use the token to make the operation idempotent.
     *
     * <pre>{@code
     * static Path save(String letter) throws IOException {
     *   return Files.writeString(Path.of(EffectToken.current().text() + ".txt"), letter);
     * }
     *
     * akkord.compute("welcome-7", Task.call(Example::save, "Welcome!").effect());
     * }</pre>
     *
     * <p>An effect corresponds to an activity in Temporal, but an effect that throws is retried only if you add
     * {@link #withRetry}. Two attempts can overlap if a worker freezes or is disconnected, so the external system must
     * check the token and apply the change atomically.
     */
    public Task<T> effect() {
        return withOptions(options.asEffect());
    }

    /**
     * Returns a copy that is one task with every equal mergeable task of its submission or open graph. Tasks are equal if they have the same
     * operation, arguments, options and input tasks. An impure task is never merged.
     *
     * <p>This corresponds to {@code pure=True} in Dask. Use it where a recursion builds the same call many times.
     */
    public Task<T> mergeable() {
        return new Task<>(this, key, options, true);
    }

    boolean isMergeable() {
        return isMergeable;
    }

    @Nullable
    Snapshot snapshot() {
        return snapshot;
    }

    /**
     * Returns the kind of this task.
     *
     * <p>Code that is stored with graphs links to this name.
     *
     * @hidden
     */
    public Kind kind() {
        return kind;
    }

    /**
     * Returns the function that this task calls, or empty if this kind of task calls no function.
     *
     * <p>Code that is stored with graphs links to this name.
     *
     * @hidden
     */
    public Optional<Operation> operation() {
        return operation;
    }

    /** Returns the input tasks in argument order. */
    public List<Task<?>> inputs() {
        return inputs;
    }

    /**
     * Returns the value of a {@link Kind#LITERAL} task or the index of a {@link Kind#PART} task, or empty for other
     * kinds.
     *
     * <p>Code that is stored with graphs links to this name.
     *
     * @hidden
     */
    public Optional<Object> literalValue() {
        return kind == Kind.LITERAL || kind == Kind.PART ? literal : Optional.empty();
    }

    /** Returns how this task chooses between its inputs, or empty if it needs all inputs. */
    Optional<Choice> choice() {
        return kind != Kind.LITERAL && literal.orElse(null) instanceof Choice choice
                ? Optional.of(choice)
                : Optional.empty();
    }

    /** Returns the event that a {@link Kind#AWAIT} task waits for, or empty for other kinds. */
    Optional<Awaited> awaited() {
        return kind == Kind.AWAIT ? literal.map(Awaited.class::cast) : Optional.empty();
    }

    /** Returns the key that was set with {@link #withKey}, if any. */
    public Optional<String> key() {
        return key;
    }

    /** Returns the options of this task. */
    public TaskOptions options() {
        return options;
    }

    /**
     * Returns a hash code that is consecutive for tasks that one thread creates in sequence. Task objects are compared
     * by identity.
     */
    @Override
    @SuppressWarnings("EqualsHashCode")
    public int hashCode() {
        return hash;
    }

    @Override
    public String toString() {
        return "Task[" + key.orElse(kind.name().toLowerCase(java.util.Locale.ROOT)) + ", " + inputs.size() + " inputs]";
    }
}

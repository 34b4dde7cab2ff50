package io.akkord.api;

import io.akkord.api.internal.TaskSearch;
import io.akkord.api.internal.WorkflowSession;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Runs steps of a workflow method that are either all kept or all undone. Each step is declared together with its undo.
 * If the saga's code throws or its workflow is cancelled, Akkord waits until no step is under way, and then runs the undos
 * in reverse order.
 *
 * <pre>{@code
 * static String book(String item) { return item + " booked"; }
 *
 * static String release(EffectToken booking) { return booking + " released"; }
 *
 * static String trip() {
 *   return Saga.run(saga -> {
 *     saga.step(Task.call(Example::book, "flight"), token -> Task.call(Example::release, token));
 *     return saga.step(Task.call(Example::book, "hotel"), token -> Task.call(Example::release, token));
 *   });
 * }
 * }</pre>
 *
 * <p>Every step that has started is undone, even one that has thrown, because it may have changed the external system
 * before it failed. An undo must therefore tolerate that there is nothing to undo. It is an effect with a token of its
 * own, and no cancellation reaches it. It is retried until it succeeds, unless it has its own retry policy. If it fails
 * for good, the other undos still run, and the graph fails and gives no result, whatever the workflow catches.
 *
 * <p>Use a saga only in the thread of its workflow method.
 */
public final class Saga {

    /**
     * The code of a saga.
     *
     * @param <T> the type of the result
     * @param <E> the checked exception that the code may throw
     */
    @FunctionalInterface
    public interface Body<T extends @Nullable Object, E extends Exception> {

        /** Runs the steps of the saga and returns its result. */
        T run(Saga saga) throws E;
    }

    private static final RetryPolicy UNTIL_DONE =
            new RetryPolicy(Integer.MAX_VALUE, Duration.ofSeconds(1), 2, Duration.ofMinutes(1));

    private final WorkflowSession session = WorkflowSession.current();
    private final Map<WorkflowSession.Step<?>, Function<EffectToken, Task<?>>> undos = new LinkedHashMap<>();
    private final List<WorkflowSession.Step<?>> concurrent = new ArrayList<>();
    private boolean hasEnded;

    private Saga() {}

    /**
     * Runs a saga in the current workflow method. If the body returns, this method waits for the steps that it has
     * {@linkplain #start started}, keeps all steps, and returns the body's result. If the body throws, one of those steps
     * fails, or the workflow is cancelled first, it undoes the steps and then throws that exception.
     *
     * <p>A {@link LinkageError} in a {@link Workflow} undoes nothing, because that workflow waits for corrected code.
     *
     * <p>A saga within another one is independent of it. To add steps to an enclosing saga, pass that saga as an argument.
     *
     * @throws IllegalStateException if the calling thread is not running a task
     */
    public static <T extends @Nullable Object, E extends Exception> T run(Body<T, E> body) throws E {
        Saga saga = new Saga();
        saga.session.beginSaga();
        try {
            T result = body.run(saga);
            saga.commit();
            return result;
        } catch (Throwable thrown) {
            if (!saga.session.isReplayedAfter(thrown)) {
                saga.undoAll().forEach(thrown::addSuppressed);
            }
            throw thrown;
        } finally {
            saga.hasEnded = true;
            saga.session.endSaga();
        }
    }

    /**
     * Runs a step, waits for it, and returns its result.
     *
     * @param step a call, which becomes an {@linkplain Task#effect() effect} unless it is marked {@linkplain Task#impure()
     *     impure} like a nested workflow method. It can also be a task that contains exactly one such call with its mark, as
     *     in {@code call.effect().within(limit)}.
     * @param undo the task that undoes the step, to which the same rules apply
     * @throws TaskFailedException if the step fails
     * @throws IllegalArgumentException if the step does not contain exactly one such call
     */
    public <T> T step(Task<T> step, Task<?> undo) {
        return step(step, token -> undo);
    }

    /**
     * Runs a step like {@link #step(Task, Task)}, with an undo that needs the step's token to find what the step has done.
     *
     * @param undo a function that the workflow method calls with the step's token if the step is to be undone
     */
    public <T> T step(Task<T> step, Function<EffectToken, Task<?>> undo) {
        return begin(step, undo).handle().await();
    }

    /**
     * Starts a step like {@link #step(Task, Task)} without waiting for it, so that several steps can run in parallel. If
     * you never await the handle, {@link #run} does so before it keeps the steps.
     */
    public <T> GraphHandle<T> start(Task<T> step, Task<?> undo) {
        return start(step, token -> undo);
    }

    /** Starts a step like {@link #start(Task, Task)}, with an undo that needs the step's token. */
    public <T> GraphHandle<T> start(Task<T> step, Function<EffectToken, Task<?>> undo) {
        WorkflowSession.Step<T> started = begin(step, undo);
        concurrent.add(started);
        return started.handle();
    }

    private <T> WorkflowSession.Step<T> begin(Task<T> step, Function<EffectToken, Task<?>> undo) {
        if (hasEnded) {
            throw new IllegalStateException("the saga has ended; start its steps inside of Saga.run");
        }
        Task<T> marked = asEffect(step);
        WorkflowSession.Step<T> started = session.startStep(marked, actionOf(marked));
        undos.put(started, undo);
        return started;
    }

    /**
     * Undoes the steps so far, for example because an order was not approved. The saga can then return a result or run
     * further steps.
     *
     * @throws TaskFailedException if an undo has failed for good
     */
    public void undo() {
        List<RuntimeException> failures = undoAll();
        if (!failures.isEmpty()) {
            failures.stream().skip(1).forEach(failures.getFirst()::addSuppressed);
            throw failures.getFirst();
        }
    }

    private List<RuntimeException> undoAll() {
        List<RuntimeException> failures = new ArrayList<>();
        for (WorkflowSession.Started started :
                undos.isEmpty() ? List.<WorkflowSession.Started>of() : session.settle(List.copyOf(undos.keySet()))) {
            try {
                Task<?> undo = asEffect(
                        Objects.requireNonNull(undos.get(started.step())).apply(started.token()));
                boolean needsPolicy = undo.kind() == Task.Kind.CALL
                        && undo.options().effect()
                        && undo.options().retry().equals(RetryPolicy.NONE);
                session.undo(needsPolicy ? undo.withRetry(UNTIL_DONE) : undo);
            } catch (RuntimeException failure) {
                failures.add(failure);
            }
        }
        undos.clear();
        concurrent.clear();
        return failures;
    }

    private void commit() {
        concurrent.stream()
                .filter(step -> !step.isAwaited())
                .forEach(step -> step.handle().await());
        if (!undos.isEmpty()) {
            session.commit();
        }
    }

    private static <T> Task<T> asEffect(Task<T> task) {
        boolean isPlainCall = task.kind() == Task.Kind.CALL
                && !task.options().impure()
                && TaskSearch.find(task, each -> each.options().effect()).isEmpty();
        return isPlainCall ? task.effect() : task;
    }

    private static boolean isAction(Task<?> task) {
        return task.kind() == Task.Kind.CALL && task.options().impure();
    }

    private static Task<?> actionOf(Task<?> step) {
        List<Task<?>> effects = TaskSearch.find(step, task -> task.options().effect());
        List<Task<?>> actions = effects.isEmpty() ? TaskSearch.find(step, Saga::isAction) : effects;
        if (actions.size() != 1
                || !TaskSearch.find(step, task -> task.kind() == Task.Kind.GROW).isEmpty()) {
            throw new IllegalArgumentException(
                    "a step of a saga must contain exactly one effect, and no flatMap, recover or onCancel, but this one has "
                            + actions.size() + " effects; give each effect a step and an undo of its own");
        }
        return actions.getFirst();
    }
}

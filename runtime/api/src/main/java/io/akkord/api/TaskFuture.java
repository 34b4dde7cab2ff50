package io.akkord.api;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * A task of an {@link OpenGraph}: it runs, and can be an input of later tasks.
 *
 * @param <T> type of the value
 */
public interface TaskFuture<T> {

    /** The key of the task in its graph. */
    String key();

    /** This future as an input of tasks that are submitted to the same graph later. */
    Task<T> task();

    /** The value, once its completion is recorded. */
    CompletionStage<T> result();

    /** Waits for the value. What went wrong is thrown as by {@link Session#compute(Task)}. */
    default T await() {
        return Results.await(result());
    }

    /**
     * As {@link #await()}, for a limited time.
     *
     * @throws WaitTimeoutException if the task is not done by then; it goes on
     */
    default T await(Duration limit) {
        if (TaskFutures.awaitAny(List.of(this), limit).done().isEmpty()) {
            throw WaitTimeoutException.ofTask(key(), limit);
        }
        return await();
    }

    /**
     * Completes with this future when the task is done, well or not. A large value does not travel for it. Each call gives a stage
     * of its own: cancelling that ends only the waiting.
     */
    default CompletionStage<TaskFuture<T>> whenDone() {
        return result().handle((value, error) -> this);
    }

    /** Where the task stands now. */
    default CompletionStage<TaskStatus> status() {
        throw new UnsupportedOperationException(
                getClass().getName() + " does not implement status(); take one that a session gave");
    }

    /**
     * Ends this task, what depends on it, and what only these needed; what runs of them is interrupted. Who waits for them gets a
     * {@link TaskCancelledException}. Other futures go on, but for those of an equal task, which is the same one. Returns when the
     * journal holds it.
     *
     * @return whether it is cancelled now; false if it had completed or failed before, if its graph had ended, or if it is an
     *     {@link Task#effect()} that a worker was given: such a one always runs to its end
     */
    default boolean cancel() {
        throw new UnsupportedOperationException(
                getClass().getName() + " does not implement cancel(); take one that a session gave");
    }

    /**
     * Runs again what has failed or was cancelled of this task and of all that it needs, with the same keys and effect tokens.
     * Futures that lacked nothing else go on too. What has completed stays, and what runs goes on. Returns when the journal holds it.
     *
     * @return this future, to be asked anew
     * @throws GraphRejectedException if the graph is sealed or has ended
     */
    default TaskFuture<T> retry() {
        throw new UnsupportedOperationException(
                getClass().getName() + " does not implement retry(); take one that a session gave");
    }
}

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
            throw new WaitTimeoutException(
                    "task " + key() + " was not done within " + limit + " and goes on; wait again, or longer");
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
}

package io.akkord.api;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * Represents a task that was submitted to an {@link OpenGraph}. Use the future to wait for the result, to cancel or
 * retry the task, or to pass the result to later tasks.
 *
 * @param <T> the type of the result
 */
public interface TaskFuture<T> {

    /** Returns the key of the task in its graph. */
    String key();

    /**
     * Returns a task through which later submissions to the same graph can read this future's result.
     *
     * <p>You can use the returned task before this future is done. The dependent task waits inside the graph, so the
     * client does not have to fetch the result and send it back.
     */
    Task<T> task();

    /** Returns a stage that completes with the result once the task's completion is recorded. */
    CompletionStage<T> result();

    /**
     * Blocks until the task finishes and returns its result.
     *
     * @throws TaskFailedException if the task or one of its dependencies has failed
     * @throws TaskCancelledException if the task or one of its dependencies was cancelled
     * @throws AkkordException if the calling thread is interrupted
     */
    default T await() {
        return Results.await(result());
    }

    /**
     * Waits for the result like {@link #await()}, with a timeout.
     *
     * @param limit the maximum time to block; you can wait again after a timeout
     * @throws WaitTimeoutException if the timeout expires, in which case the task keeps running
     * @throws TaskFailedException if the task or one of its dependencies has failed
     * @throws TaskCancelledException if the task or one of its dependencies was cancelled
     * @throws AkkordException if the calling thread is interrupted
     * @see #cancel()
     */
    default T await(Duration limit) {
        if (TaskFutures.awaitAny(List.of(this), limit).done().isEmpty()) {
            throw WaitTimeoutException.ofTask(key(), limit);
        }
        return await();
    }

    /**
     * Returns a stage that completes with this future when the task succeeds, fails or is cancelled. A large result is
     * not transferred to the client. Each call returns a new stage, and cancelling the stage does not cancel the task.
     */
    default CompletionStage<TaskFuture<T>> whenDone() {
        return result().handle((value, error) -> this);
    }

    /** Requests the current status of the task. */
    CompletionStage<TaskStatus> status();

    /**
     * Cancels this task, its dependents, and the dependencies that no other future needs. Running tasks are
     * interrupted, and callers that wait for them receive a {@link TaskCancelledException}. Futures of one task
     * share one task and are cancelled together. The call blocks until the cancellation is recorded.
     *
     * @return true if the task is now cancelled; false if the task or its graph had already finished, or if the task is
     *     an {@link Task#effect()} that a worker has already received
     */
    boolean cancel();

    /**
     * Runs this task and its dependencies again if they failed or were cancelled, with the same keys and effect tokens.
     * Dependent futures continue if they have no other failed input. Completed and running tasks are not affected. The
     * call blocks until the request is recorded.
     *
     * @return this future, from which you can request the new result
     * @throws GraphRejectedException if the graph is sealed or has finished
     * @see Task#withRetry
     */
    TaskFuture<T> retry();
}

package io.akkord.execution.inline;

import io.akkord.api.Results;
import io.akkord.api.Task;
import io.akkord.api.TaskFuture;
import io.akkord.api.TaskStatus;
import io.akkord.api.WaitTimeoutException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * A task that has run already, unless it waits. Each that asks has the result for itself.
 *
 * @param taken the name to ask the graph by, or why that has refused the task
 */
record InlineFuture<T>(InlineGraph graph, String key, Task<T> task, CompletionStage<String> taken)
        implements TaskFuture<T> {
    @Override
    @SuppressWarnings("unchecked") // the task says what it returns
    public CompletionStage<T> result() {
        return (CompletionStage<T>)
                (taken.toCompletableFuture().isCompletedExceptionally() ? taken : graph.result(Results.await(taken)));
    }

    @Override
    public T await() {
        return graph.await(result());
    }

    @Override
    public T await(Duration limit) {
        if (!graph.await(result(), limit)) {
            throw WaitTimeoutException.ofTask(key, limit);
        }
        return await();
    }

    @Override
    public CompletionStage<TaskStatus> status() {
        return taken.thenApply(name -> new TaskStatus(key, graph.state(name), Optional.empty()));
    }

    @Override
    public boolean cancel() {
        return !taken.toCompletableFuture().isCompletedExceptionally() && graph.cancelTask(Results.await(taken));
    }

    @Override
    public TaskFuture<T> retry() {
        graph.retry(Results.await(taken));
        return this;
    }
}

package io.akkord.api;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The answer to a call of a {@link Stateful}. It cannot be cancelled: the next call would have it run after all. */
record CallFuture<T>(TaskFuture<T> answer) implements TaskFuture<T> {

    @Override
    public String key() {
        return answer.key();
    }

    @Override
    public Task<T> task() {
        return answer.task();
    }

    @Override
    public CompletionStage<T> result() {
        return answer.result();
    }

    @Override
    public CompletionStage<TaskFuture<T>> whenDone() {
        CompletableFuture<TaskFuture<T>> waiting = answer.whenDone().toCompletableFuture();
        CompletionStage<TaskFuture<T>> done = waiting.thenApply(any -> this);
        done.whenComplete((same, givenUp) -> waiting.cancel(false));
        return done;
    }

    @Override
    public CompletionStage<TaskStatus> status() {
        return answer.status();
    }

    @Override
    public boolean cancel() {
        return false;
    }

    @Override
    public TaskFuture<T> retry() {
        answer.retry();
        return this;
    }
}

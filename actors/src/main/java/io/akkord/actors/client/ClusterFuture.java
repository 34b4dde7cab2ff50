package io.akkord.actors.client;

import io.akkord.api.Task;
import io.akkord.api.TaskFuture;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

/** A task of an open graph of the cluster. Keeps no value: each that asks has one for itself. Safe for use by several threads. */
final class ClusterFuture<T> implements TaskFuture<T> {
    private final ClusterTasks tasks;
    private final String key;
    private final Task<T> task;
    private final CompletionStage<String> sent;

    /** They share one question; who gives up leaves nothing behind. */
    private final Set<CompletionStage<TaskFuture<T>>> waiters = ConcurrentHashMap.newKeySet();

    private boolean asking;
    private boolean failed;

    private volatile boolean hasValue;

    /** @param sent completes when the journal has the task, with the name to ask for it by */
    ClusterFuture(ClusterTasks tasks, String key, Task<T> task, CompletionStage<String> sent) {
        this.tasks = tasks;
        this.key = key;
        this.task = task;
        this.sent = sent;
    }

    @Override
    public String key() {
        return key;
    }

    @Override
    public Task<T> task() {
        return task;
    }

    @Override
    @SuppressWarnings("unchecked") // the task says what it returns
    public CompletionStage<T> result() {
        return UserFuture.of(sent.thenCompose(tasks::result).thenApply(value -> {
            hasValue = true;
            return (T) value;
        }));
    }

    @Override
    public synchronized CompletionStage<TaskFuture<T>> whenDone() {
        if (hasValue || failed) {
            return CompletableFuture.completedFuture(this);
        }
        CompletionStage<TaskFuture<T>> stage = UserFuture.of(new CompletableFuture<>());
        waiters.add(stage);
        stage.whenComplete((same, givenUp) -> waiters.remove(stage));
        if (!asking) {
            asking = true;
            ask();
        }
        return stage;
    }

    private void ask() {
        sent.thenCompose(tasks::end).whenComplete((well, error) -> ended(error == null && well));
    }

    private synchronized void ended(boolean well) {
        asking = false;
        if (well) {
            hasValue = true;
        } else {
            failed = true;
        }
        waiters.forEach(stage -> stage.toCompletableFuture().complete(this));
    }

    @Override
    public String toString() {
        return "TaskFuture[" + key + "]";
    }
}

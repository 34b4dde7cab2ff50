package io.akkord.execution.client;

import io.akkord.api.Task;
import io.akkord.api.TaskFuture;
import io.akkord.api.TaskStatus;
import io.akkord.api.internal.ApiAccess;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A task of an open graph of the cluster. Keeps no value: each that asks has one for itself. Safe for use by several threads. */
final class ClusterFuture<T> implements TaskFuture<T> {
    private final GatewayClient gateway;
    private final ClusterTasks tasks;
    private final String key;
    private final Task<T> task;
    private final CompletionStage<String> sent;

    /** They share one question; who gives up leaves nothing behind. */
    private final Set<CompletionStage<TaskFuture<T>>> waiters = Collections.synchronizedSet(new LinkedHashSet<>());

    private boolean asking;

    /** The count of retries in the graph at which it was known to have no value. */
    private long failedAt = -1;

    private volatile boolean hasValue;

    /** @param sent completes when the journal has the task, with the name to ask for it by */
    ClusterFuture(GatewayClient gateway, ClusterTasks tasks, String key, Task<T> task, CompletionStage<String> sent) {
        this.gateway = gateway;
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
    public CompletionStage<T> result() {
        return gateway.forUser(fetch());
    }

    @Override
    public T await() {
        return gateway.finish(fetch());
    }

    @Override
    public T await(Duration limit) {
        CompletableFuture<TaskFuture<T>> done = whenDone().toCompletableFuture();
        try {
            if (!gateway.runtime().await(done, limit, () -> {})) {
                throw ApiAccess.INSTANCE.taskTimeout(key, limit);
            }
        } finally {
            done.cancel(false);
        }
        return await();
    }

    @SuppressWarnings("unchecked") // the task says what it returns
    private CompletionStage<T> fetch() {
        return sent.thenCompose(tasks::result).thenApply(value -> {
            hasValue = true;
            return (T) value;
        });
    }

    @Override
    public CompletionStage<TaskFuture<T>> whenDone() {
        CompletionStage<TaskFuture<T>> stage = new UserFuture<>(new CompletableFuture<>(), gateway.runtime());
        boolean isFirst;
        synchronized (this) {
            if (hasValue || failedAt == tasks.retries()) {
                return CompletableFuture.completedFuture(this);
            }
            waiters.add(stage);
            isFirst = !asking;
            asking = true;
        }
        stage.whenComplete((same, givenUp) -> waiters.remove(stage));
        if (isFirst) {
            ask();
        }
        gateway.runtime().settle();
        return stage;
    }

    private void ask() {
        long retries = tasks.retries();
        sent.thenCompose(tasks::end).whenComplete((well, error) -> ended(error == null && well, retries));
    }

    private synchronized void ended(boolean well, long retries) {
        if (!well && retries != tasks.retries()) {
            ask();
            return;
        }
        asking = false;
        if (well) {
            hasValue = true;
        } else {
            failedAt = retries;
        }
        List.copyOf(waiters).forEach(stage -> stage.toCompletableFuture().complete(this));
    }

    @Override
    public CompletionStage<TaskStatus> status() {
        return gateway.forUser(sent.thenCompose(tasks::status)
                .thenApply(status -> new TaskStatus(key, status.state(), status.node())));
    }

    @Override
    public boolean cancel() {
        return !hasValue && gateway.finish(sent.thenCompose(tasks::cancel)).state() == TaskStatus.State.CANCELLED;
    }

    @Override
    public TaskFuture<T> retry() {
        gateway.finish(sent.thenCompose(tasks::retry));
        return this;
    }

    @Override
    public String toString() {
        return "TaskFuture[" + key + "]";
    }
}

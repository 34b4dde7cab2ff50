package io.akkord.execution.direct;

import io.akkord.api.GraphHandle;
import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A graph of a {@link DirectSession}, which has ended. */
record DirectHandle<T>(GraphId id, DirectGraph graph, Supplier<T> output) implements GraphHandle<T> {
    @Override
    public CompletionStage<GraphStatus> status() {
        return CompletableFuture.completedStage(graph.status(id));
    }

    @Override
    public void onProgress(Consumer<GraphStatus> listener) {
        listener.accept(graph.status(id));
    }

    @Override
    public CompletionStage<T> result() {
        return CompletableFuture.supplyAsync(output, Runnable::run);
    }

    @Override
    public CompletionStage<Object> result(String key) {
        return CompletableFuture.supplyAsync(() -> graph.value(key), Runnable::run);
    }

    @Override
    public CompletionStage<GraphStatus> acceptChanged(String by) {
        return status();
    }

    @Override
    public CompletionStage<GraphStatus> cancel(String reason) {
        return status();
    }
}

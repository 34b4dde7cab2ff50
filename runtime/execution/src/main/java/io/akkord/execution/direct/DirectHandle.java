package io.akkord.execution.direct;

import io.akkord.api.GraphHandle;
import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.api.Sharing;
import io.akkord.api.TaskStatus;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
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

    @Override
    public CompletionStage<List<TaskStatus>> tasks() {
        throw DirectSession.unsupported("a listing of tasks");
    }

    @Override
    public CompletionStage<GraphStatus> retry(String by) {
        throw DirectSession.unsupported("the retry of a graph");
    }

    @Override
    public CompletionStage<GraphStatus> reset(String step, String by) {
        throw DirectSession.unsupported("a reset");
    }

    @Override
    public CompletionStage<List<String>> previewReset(String step) {
        throw DirectSession.unsupported("a reset");
    }

    @Override
    public <S> CompletionStage<Optional<S>> exposed(String name, Class<S> type) {
        throw DirectSession.unsupported("an exposed value");
    }

    @Override
    public CompletionStage<GraphId> trigger(String by) {
        throw DirectSession.unsupported("a schedule");
    }

    @Override
    public CompletionStage<List<GraphId>> backfill(Instant from, Instant to, String by) {
        throw DirectSession.unsupported("a schedule");
    }

    @Override
    public CompletionStage<GraphStatus> reassign(Sharing change, String by) {
        throw DirectSession.unsupported("a pool, a priority or a weight");
    }
}

package io.akkord.execution.inline;

import io.akkord.api.GraphHandle;
import io.akkord.api.GraphId;
import io.akkord.api.GraphRejectedException;
import io.akkord.api.GraphStatus;
import io.akkord.api.TaskStatus;
import io.akkord.execution.call.OutputNames;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;

/** A graph that has run as far as it can: unless it waits, every stage it gives is completed. */
final class InlineHandle<T> implements GraphHandle<T>, OutputNames {

    private final InlineGraph graph;
    private final Function<Map<String, Object>, T> view;

    /**
     * A handle.
     *
     * @param view makes the result out of the map of outputs
     */
    InlineHandle(InlineGraph graph, Function<Map<String, Object>, T> view) {
        this.graph = graph;
        this.view = view;
    }

    @Override
    public GraphId id() {
        return graph.id();
    }

    @Override
    public CompletionStage<GraphStatus> status() {
        return CompletableFuture.completedStage(graph.status());
    }

    @Override
    public CompletionStage<List<TaskStatus>> tasks() {
        return CompletableFuture.completedStage(graph.tasks());
    }

    /** Calls the listener here and now, and behind each wait. */
    @Override
    public void onProgress(Consumer<GraphStatus> listener) {
        graph.onProgress(listener);
    }

    @Override
    public CompletionStage<T> result() {
        return graph.outputs().thenApply(view);
    }

    @Override
    public CompletionStage<List<String>> outputNames() {
        return CompletableFuture.completedStage(graph.outputNames());
    }

    @Override
    public T await() {
        return graph.await(result());
    }

    @Override
    public CompletionStage<Object> result(String key) {
        return graph.result(key);
    }

    /** Has run with the code that it was submitted with. */
    @Override
    public CompletionStage<GraphStatus> acceptChanged(String by) {
        return CompletableFuture.failedStage(
                new GraphRejectedException("graph " + id() + " ran inline in this JVM: its code cannot have changed"));
    }

    @Override
    public CompletionStage<GraphStatus> cancel(String reason) {
        return graph.cancel(reason);
    }

    @Override
    public CompletionStage<GraphStatus> terminate(String reason) {
        return graph.terminate(reason);
    }

    @Override
    public CompletionStage<GraphStatus> retry(String by) {
        return CompletableFuture.supplyAsync(graph::retry, Runnable::run);
    }

    @Override
    public <S> CompletionStage<Optional<S>> exposed(String name, Class<S> type) {
        return CompletableFuture.supplyAsync(() -> graph.exposed(name, type), Runnable::run);
    }
}

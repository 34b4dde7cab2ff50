package io.akkord.execution.inline;

import io.akkord.api.GraphHandle;
import io.akkord.api.GraphId;
import io.akkord.api.GraphRejectedException;
import io.akkord.api.GraphStatus;
import io.akkord.api.TaskFailedException;
import io.akkord.api.TaskStatus;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A graph that has run already: every stage it gives is completed. */
final class InlineHandle<T> implements GraphHandle<T> {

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

    /** Calls the listener once, here and now. */
    @Override
    public void onProgress(Consumer<GraphStatus> listener) {
        listener.accept(graph.status());
    }

    @Override
    public CompletionStage<T> result() {
        TaskFailedException failure = graph.firstFailure();
        return failure == null
                ? CompletableFuture.completedStage(view.apply(outputs()))
                : CompletableFuture.failedStage(failure);
    }

    private Map<String, Object> outputs() {
        Map<String, @Nullable Object> outputs = new LinkedHashMap<>();
        for (int i = 0; i < graph.outputNames().size(); i++) {
            outputs.put(graph.outputNames().get(i), graph.value(graph.output(i)));
        }
        @SuppressWarnings("NullAway") // a result may be null, which the api does not say
        Map<String, Object> all = Collections.unmodifiableMap(outputs);
        return all;
    }

    @Override
    public CompletionStage<Object> result(String key) {
        return graph.result(key);
    }

    /** Has run with the code that it was submitted with. */
    @Override
    public CompletionStage<GraphStatus> acceptChanged(String by) {
        return CompletableFuture.failedStage(
                new GraphRejectedException("graph " + id() + " ran in this JVM at once: its code cannot have changed"));
    }

    /** Has nothing to end. */
    @Override
    public CompletionStage<GraphStatus> cancel(String reason) {
        return status();
    }
}

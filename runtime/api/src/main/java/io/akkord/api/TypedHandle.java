package io.akkord.api;

import java.lang.invoke.MethodType;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** A handle whose result is the only output of its graph, checked to have a type. */
record TypedHandle<T>(GraphHandle<Map<String, Object>> graph, Class<T> type) implements GraphHandle<T> {
    @Override
    public CompletionStage<T> result() {
        return graph.result().thenApply(this::only);
    }

    @Override
    public T await() {
        return only(graph.await());
    }

    @SuppressWarnings("unchecked") // checked, a primitive type by its box
    private T only(Map<String, Object> outputs) {
        if (outputs.size() != 1) {
            throw new AkkordException("graph " + id() + " has " + outputs.size()
                    + " outputs, not one; attach without a type, and read the outputs by name");
        }
        Object value = outputs.values().iterator().next();
        Class<?> boxed = MethodType.methodType(type).wrap().returnType();
        try {
            return (T) boxed.cast(value);
        } catch (ClassCastException other) {
            throw new AkkordException(
                    "the result of graph " + id() + " is a " + value.getClass().getTypeName() + ", not a "
                            + boxed.getTypeName() + "; attach with that type, or with an interface of it",
                    other);
        }
    }

    @Override
    public GraphId id() {
        return graph.id();
    }

    @Override
    public CompletionStage<GraphStatus> status() {
        return graph.status();
    }

    @Override
    public void onProgress(Consumer<GraphStatus> listener) {
        graph.onProgress(listener);
    }

    @Override
    public CompletionStage<Object> result(String key) {
        return graph.result(key);
    }

    @Override
    public CompletionStage<GraphStatus> acceptChanged(String by) {
        return graph.acceptChanged(by);
    }

    @Override
    public CompletionStage<GraphStatus> acceptChanged(Map<String, String> successors, String by) {
        return graph.acceptChanged(successors, by);
    }

    @Override
    public CompletionStage<GraphStatus> resolveDivergence(Resolution resolution, String by) {
        return graph.resolveDivergence(resolution, by);
    }

    @Override
    public CompletionStage<GraphStatus> replaceCode(String by) {
        return graph.replaceCode(by);
    }

    @Override
    public CompletionStage<GraphStatus> retry(String by) {
        return graph.retry(by);
    }

    @Override
    public <S> CompletionStage<Optional<S>> exposed(String name, Class<S> stateType) {
        return graph.exposed(name, stateType);
    }

    @Override
    public CompletionStage<GraphStatus> reset(String step, String by) {
        return graph.reset(step, by);
    }

    @Override
    public CompletionStage<List<String>> previewReset(String step) {
        return graph.previewReset(step);
    }

    @Override
    public CompletionStage<GraphStatus> reassign(Sharing change, String by) {
        return graph.reassign(change, by);
    }

    @Override
    public CompletionStage<GraphId> trigger(String by) {
        return graph.trigger(by);
    }

    @Override
    public CompletionStage<List<GraphId>> backfill(Instant from, Instant to, String by) {
        return graph.backfill(from, to, by);
    }

    @Override
    public CompletionStage<GraphStatus> terminate(String reason) {
        return graph.terminate(reason);
    }

    @Override
    public CompletionStage<GraphStatus> cancel(String reason) {
        return graph.cancel(reason);
    }

    @Override
    public CompletionStage<List<TaskStatus>> tasks() {
        return graph.tasks();
    }
}

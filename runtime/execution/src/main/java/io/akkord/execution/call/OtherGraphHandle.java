package io.akkord.execution.call;

import io.akkord.api.GraphHandle;
import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.api.Results;
import io.akkord.api.Task;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Another graph than the body's. To wait for its results is to call for the tasks that read them. */
final class OtherGraphHandle<T> extends BodyHandle<T> {

    private final Caller caller;
    private final GraphHandle<?> graph;
    private final Function<Map<String, Object>, T> shape;

    OtherGraphHandle(Caller caller, GraphHandle<?> graph, Function<Map<String, Object>, T> shape) {
        this.caller = caller;
        this.graph = graph;
        this.shape = shape;
    }

    @Override
    GraphHandle<?> graph() {
        return graph;
    }

    @Override
    public GraphId id() {
        return graph.id();
    }

    @Override
    public CompletionStage<T> result() {
        return caller.outcome(() -> {
            List<String> names = Results.await(((OutputNames) graph).outputNames());
            Task<?> all = Outputs.asOne(names.stream().map(this::reading).toList());
            return shape.apply(Outputs.byName(names, caller.compute(all)));
        });
    }

    @Override
    public CompletionStage<Object> result(String key) {
        return caller.outcome(() -> caller.compute(reading(key)));
    }

    private Task<Object> reading(String key) {
        return Task.of(id(), key);
    }

    @Override
    public CompletionStage<GraphStatus> cancel(String reason) {
        return graph.cancel(reason);
    }
}

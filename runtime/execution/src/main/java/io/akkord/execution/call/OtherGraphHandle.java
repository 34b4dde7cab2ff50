package io.akkord.execution.call;

import io.akkord.api.AkkordException;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.api.Results;
import io.akkord.api.Session;
import io.akkord.api.Task;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/** Another graph than the body's. To wait for its results is to call for the tasks that read them. */
final class OtherGraphHandle<T> extends BodyHandle<T> {

    private final Actions actions;
    private final Caller caller;
    private final GraphId id;
    private final Supplier<Session> outer;
    private final Supplier<List<String>> outputNames;
    private final Function<Map<String, Object>, T> shape;

    OtherGraphHandle(
            Actions actions,
            GraphId id,
            Supplier<Session> outer,
            Supplier<List<String>> outputNames,
            Function<Map<String, Object>, T> shape) {
        this.actions = actions;
        this.caller = actions.caller();
        this.id = id;
        this.outer = outer;
        this.outputNames = outputNames;
        this.shape = shape;
    }

    @Override
    GraphHandle<?> graph() {
        return outer.get().attach(id);
    }

    @Override
    public GraphId id() {
        return id;
    }

    @Override
    public CompletionStage<T> result() {
        return caller.outcome(() -> {
            List<String> names = outputNames.get();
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
        return once("cancel", graph -> graph.cancel(reason));
    }

    @Override
    public CompletionStage<GraphStatus> terminate(String reason) {
        return once("terminate", graph -> graph.terminate(reason));
    }

    @Override
    public CompletionStage<GraphStatus> retry(String by) {
        return once("retry", graph -> graph.retry(by));
    }

    private CompletionStage<GraphStatus> once(
            String verb, Function<GraphHandle<?>, CompletionStage<GraphStatus>> action) {
        try {
            actions.on(id, verb, () -> Results.await(action.apply(graph())));
        } catch (AkkordException refusal) {
            return CompletableFuture.failedStage(refusal);
        }
        return status();
    }
}

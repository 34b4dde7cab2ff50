package io.akkord.execution.call;

import io.akkord.api.GraphHandle;
import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.api.Session;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Tasks that a body has submitted to its own graph. Results and cancelling are theirs, all else is the graph's. */
final class SubmissionHandle<T> extends BodyHandle<T> {

    private final Caller caller;
    private final Supplier<Session> outer;
    private final List<String> outputs;
    private final Function<Map<String, Object>, T> shape;
    private final Call call;
    private @Nullable CompletionStage<Map<String, Object>> outcome;

    private boolean isAwaited;

    SubmissionHandle(
            Caller caller,
            Supplier<Session> outer,
            Call call,
            List<String> outputs,
            Function<Map<String, Object>, T> shape) {
        this.caller = caller;
        this.outer = outer;
        this.outputs = outputs;
        this.shape = shape;
        this.call = call;
    }

    boolean isAwaited() {
        return isAwaited;
    }

    @Override
    GraphHandle<?> graph() {
        return outer.get().attach(id());
    }

    @Override
    public GraphId id() {
        return caller.graph();
    }

    @Override
    public CompletionStage<T> result() {
        return outcome(null).thenApply(shape);
    }

    @Override
    public CompletionStage<Object> result(String key) {
        return outcome(null)
                .thenCompose(all ->
                        all.containsKey(key) ? CompletableFuture.completedStage(all.get(key)) : graph().result(key));
    }

    @Override
    public CompletionStage<GraphStatus> cancel(String reason) {
        outcome = null; // A failure that is known has left other tasks open.
        outcome(Duration.ZERO);
        return status();
    }

    @Override
    public CompletionStage<GraphStatus> retry(String by) {
        throw onlyForClients("retry");
    }

    private CompletionStage<Map<String, Object>> outcome(@Nullable Duration limit) {
        if (!isAwaited || limit != null) {
            caller.awaits(call, limit != null);
            isAwaited = true;
        }
        if (outcome == null) {
            outcome = caller.outcome(() -> Outputs.byName(outputs, caller.answer(call, limit)));
        }
        return outcome;
    }
}

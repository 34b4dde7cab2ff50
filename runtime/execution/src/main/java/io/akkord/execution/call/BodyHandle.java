package io.akkord.execution.call;

import io.akkord.api.GraphHandle;
import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.api.Sharing;
import io.akkord.api.TaskStatus;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * A handle in the hands of a body. Who waits for a stage would keep the slot, and nobody can see that: so the wait for a result is where
 * that is asked for, and its stage is done. Other questions need no task to run, and go to the graph as a client's do.
 */
abstract class BodyHandle<T> implements GraphHandle<T> {

    /** The graph as a client has it. */
    abstract GraphHandle<?> graph();

    @Override
    public CompletionStage<GraphStatus> status() {
        return graph().status();
    }

    @Override
    public CompletionStage<List<TaskStatus>> tasks() {
        return graph().tasks();
    }

    @Override
    public void onProgress(Consumer<GraphStatus> listener) {
        graph().onProgress(listener);
    }

    @Override
    public CompletionStage<GraphStatus> resolveDivergence(Resolution resolution, String by) {
        return graph().resolveDivergence(resolution, by);
    }

    @Override
    public CompletionStage<GraphStatus> acceptChanged(String by) {
        return graph().acceptChanged(by);
    }

    @Override
    public CompletionStage<GraphStatus> acceptChanged(Map<String, String> successors, String by) {
        return graph().acceptChanged(successors, by);
    }

    @Override
    public <S> CompletionStage<Optional<S>> exposed(String name, Class<S> type) {
        return graph().exposed(name, type);
    }

    @Override
    public CompletionStage<GraphStatus> reset(String step, String by) {
        throw onlyForClients("reset");
    }

    @Override
    public CompletionStage<List<String>> previewReset(String step) {
        throw onlyForClients("reset");
    }

    @Override
    public CompletionStage<GraphId> trigger(String by) {
        throw onlyForClients("trigger a run of");
    }

    @Override
    public CompletionStage<List<GraphId>> backfill(Instant from, Instant to, String by) {
        throw onlyForClients("backfill");
    }

    @Override
    public CompletionStage<GraphStatus> reassign(Sharing change, String by) {
        throw onlyForClients("reassign");
    }

    /** No call records such an action, so each replay would repeat it. */
    final UnsupportedOperationException onlyForClients(String action) {
        return new UnsupportedOperationException(
                "this handle cannot " + action + " " + id() + "; use the session of a client, outside of any task");
    }
}

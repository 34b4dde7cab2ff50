package io.akkord.execution.call;

import io.akkord.api.Durability;
import io.akkord.api.Graph;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphId;
import io.akkord.api.GraphOptions;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.internal.TaskSearch;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;

/**
 * Records what a workflow method does through its program's session instead of {@link Session#current()}. The graphs that it starts this
 * way stay independent of it, and their handles are those of a client.
 */
public final class ProgramCalls {

    private final BodySession body;
    private final Actions actions;
    private final Map<String, Integer> unnamed = new HashMap<>();

    ProgramCalls(BodySession body, Actions actions) {
        this.body = body;
        this.actions = actions;
    }

    /** Returns the calls of the task that this thread runs, if they must be recorded. */
    public static Optional<ProgramCalls> ofCurrentTask() {
        return Session.current() instanceof BodySession body && body.recordsAllCalls()
                ? Optional.of(body.programCalls())
                : Optional.empty();
    }

    /** The session that records all other calls. */
    public Session session() {
        return body;
    }

    /**
     * Submits a graph once. An unnamed one gets a name that every replay finds again.
     *
     * @param submission submits the graph with the given options
     * @param attachment gives the handle of a graph that an earlier try has submitted
     */
    public <T> GraphHandle<T> submit(
            Graph graph,
            GraphOptions options,
            Function<GraphOptions, GraphHandle<T>> submission,
            Function<GraphId, GraphHandle<T>> attachment) {
        if (options.durability() == Durability.NONE) {
            body.refuseEffects(graph.outputs().values(), "submitted with Durability.NONE");
            return submission.apply(options);
        }
        if (options.id().isEmpty() && !mayAct(graph.outputs().values())) {
            return submission.apply(options);
        }
        GraphId id = options.id().orElseGet(() -> nameOf(graph));
        AtomicReference<GraphHandle<T>> fresh = new AtomicReference<>();
        actions.on(id, "submit", () -> fresh.set(submission.apply(options.withId(id.value()))));
        return Objects.requireNonNullElseGet(fresh.get(), () -> attachment.apply(id));
    }

    /** Whether these tasks may have an effect, directly or in tasks that they return or call. */
    public static boolean mayAct(Collection<? extends Task<?>> tasks) {
        return tasks.stream()
                .anyMatch(root -> !TaskSearch.find(
                                root,
                                task -> task.kind() == Task.Kind.GROW
                                        || (task.options().impure() && task.kind() != Task.Kind.AWAIT))
                        .isEmpty());
    }

    private GraphId nameOf(Graph graph) {
        String content =
                body.caller().naming().identityOf(Outputs.asOne(graph.outputs().values()));
        return GraphId.of("g-" + content + "-" + unnamed.merge(content, 1, Integer::sum));
    }

    /** Throws if these tasks have effects, which are about to run unrecorded. */
    public void refuseEffects(Task<?> task, String how) {
        body.refuseEffects(List.of(task), how);
    }
}

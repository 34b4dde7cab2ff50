package io.akkord.cluster.cli.action;

import io.akkord.actors.operator.OperatorRequests;
import io.akkord.actors.protocol.AdminReply;
import io.akkord.api.AkkordException;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphId;
import io.akkord.api.GraphRejectedException;
import io.akkord.api.GraphStatus;
import io.akkord.api.Results;
import io.akkord.api.Sharing;
import io.akkord.api.internal.Awaited;
import io.akkord.api.internal.StandingGraphs;
import io.akkord.api.internal.concurrent.Delays;
import io.akkord.core.admin.GraphSummary;
import io.akkord.core.admin.PendingTasks;
import io.akkord.core.attribute.AttributeKeys;
import io.akkord.core.attribute.RefusalException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** The actions of operators. */
public final class GraphActions {
    /** A passivated graph learns of changed code only after the first request has made it ask its workers. */
    private static final int ASKS = 5;

    private static final Executor LATER = Delays.executor(400, TimeUnit.MILLISECONDS);

    private GraphActions() {}

    /** Resumes a graph that has failed, or starts the next tries of a graph that is retrying. */
    public static GraphAction retry() {
        return (operator, graph) -> {
            GraphId id = graph.status().id();
            if (graph.status().state() == GraphStatus.State.FAILED) {
                return resumeFailed().prepare(operator, graph);
            }
            require(graph.status().attribute(GraphStatus.PAUSED_SINCE).isEmpty(), graph, "is paused; resume it first");
            require(
                    graph.status().attribute(GraphStatus.RETRYING_SINCE).isPresent(),
                    graph,
                    "is " + graph.word() + ", and has nothing to retry");
            return () -> operator.admin().requests().retryNow(id, operator.name());
        };
    }

    /** Runs the failed tasks of a failed graph again. */
    public static GraphAction resumeFailed() {
        return (operator, graph) -> {
            require(graph.status().state() == GraphStatus.State.FAILED, graph, "has not failed");
            requireNoRound(graph);
            return () ->
                    Results.await(operator.session().attach(graph.status().id()).retry(operator.name()));
        };
    }

    /** @param force whether the graph ends without its clean-up */
    public static GraphAction cancel(String reason, boolean force) {
        return (operator, graph) -> {
            requireOpen(graph);
            requireNoRound(graph);
            require(
                    !StandingGraphs.isEntity(graph.status().id().value()),
                    graph,
                    "is an entity, which would lose its state; use akkord delete");
            return () -> {
                GraphHandle<?> handle = operator.session().attach(graph.status().id());
                return Results.await(force ? handle.terminate(reason) : handle.cancel(reason));
            };
        };
    }

    public static GraphAction pause(String reason) {
        return (operator, graph) -> {
            requireOpen(graph);
            requireNoRound(graph);
            require(graph.status().attribute(GraphStatus.PAUSED_SINCE).isEmpty(), graph, "is already paused");
            return () -> operator.admin().requests().pause(graph.status().id(), operator.name(), reason);
        };
    }

    /** Changes the pool, the priority or the weight. A round stands for its whole stream, even if it has ended. */
    public static GraphAction reassign(Sharing change) {
        return (operator, graph) -> {
            GraphId id = graph.status().id();
            Optional<String> stream = StandingGraphs.streamOf(id.value());
            if (stream.isPresent()) {
                return () -> StandingGraphs.reassignStream(operator.session(), stream.get(), change, operator.name());
            }
            requireOpen(graph);
            return () -> Results.await(operator.session().attach(id).reassign(change, operator.name()));
        };
    }

    /** Ends a {@link #pause}. */
    public static GraphAction resume() {
        return (operator, graph) -> {
            require(
                    graph.status().attribute(GraphStatus.PAUSED_SINCE).isPresent(),
                    graph,
                    "was not paused by an operator");
            return () -> operator.admin().requests().unpause(graph.status().id(), operator.name());
        };
    }

    /** Whether the code has changed shows only when the action is carried out, because the graph must ask its workers. */
    public static GraphAction acceptChangedCode() {
        return acceptChangedCode(Map.of());
    }

    /** As {@link #acceptChangedCode()}, with the successors of lambdas. */
    public static GraphAction acceptChangedCode(Map<String, String> successors) {
        return (operator, graph) -> {
            requireOpen(graph);
            return () -> {
                try {
                    return Results.await(acceptChanged(
                            operator.session().attach(graph.status().id()), successors, operator.name()));
                } catch (AkkordException refusal) {
                    require(!isUnchanged(refusal), graph, "has no changed code");
                    throw refusal;
                }
            };
        };
    }

    /** As {@link GraphHandle#acceptChanged(Map, String)}, also of a graph that has not met the change yet. */
    public static CompletionStage<GraphStatus> acceptChanged(
            GraphHandle<?> graph, Map<String, String> successors, String by) {
        return acceptChanged(graph, successors, by, ASKS);
    }

    private static CompletionStage<GraphStatus> acceptChanged(
            GraphHandle<?> graph, Map<String, String> successors, String by, int asks) {
        return graph.acceptChanged(successors, by)
                .exceptionallyCompose(error -> asks > 1 && isUnchanged(Results.causeOf(error))
                        ? CompletableFuture.supplyAsync(() -> asks - 1, LATER)
                                .thenCompose(left -> acceptChanged(graph, successors, by, left))
                        : CompletableFuture.failedStage(error));
    }

    private static boolean isUnchanged(Throwable refusal) {
        return RefusalException.attributesOf(refusal)
                .get(AttributeKeys.NOTHING_TO_ACCEPT)
                .orElse(false);
    }

    /**
     * Sends a signal.
     *
     * @param text a string as it is, or JSON for any other type
     * @param type the class of the value. Without it, the graph must wait for the signal now, and that wait gives the class
     */
    public static GraphAction signal(String name, String text, Optional<String> type, Optional<String> idempotencyKey) {
        Awaited.Signal.requireName(name);
        return (operator, graph) -> {
            requireOpen(graph);
            requireNoRound(graph);
            require(
                    !StandingGraphs.isEntity(graph.status().id().value())
                            && !StandingGraphs.isScattered(graph.status().id().value()),
                    graph,
                    "accepts signals only from the runtime; use it from a program");
            GraphId id = graph.status().id();
            OperatorRequests requests = operator.admin().requests();
            AdminReply.Converted value = requests.convert(
                    id,
                    type.orElseGet(() ->
                            awaitedType(graph, name, operator.admin().tasks().pending(id))),
                    text);
            return () -> requests.signal(id, name, value, idempotencyKey);
        };
    }

    private static String awaitedType(GraphSummary graph, String name, PendingTasks pending) {
        List<String> types = pending.waiting().stream()
                .filter(wait -> wait.signal().equals(name))
                .map(PendingTasks.Waiting::type)
                .distinct()
                .toList();
        String others = pending.waiting().stream()
                .map(PendingTasks.Waiting::signal)
                .filter(signal -> !signal.isEmpty())
                .distinct()
                .collect(Collectors.joining(", "));
        if (types.isEmpty() && pending.waitingCount() > pending.waiting().size()) {
            throw new GraphRejectedException("the signal \"" + name + "\" is not among the first " + PendingTasks.LIMIT
                    + " waits of the graph; specify the type of its value");
        }
        require(
                !types.isEmpty(),
                graph,
                "does not wait for the signal \"" + name + "\"" + (others.isEmpty() ? "" : ", but for: " + others)
                        + (graph.status().attribute(GraphStatus.PAUSED_SINCE).isPresent()
                                ? ". It is paused, and may have received that signal already"
                                : "")
                        + ". To send the signal before the graph waits for it, specify the type of its value");
        if (types.size() > 1) {
            throw new GraphRejectedException("the graph waits for this signal as " + String.join(" and as ", types)
                    + "; specify the type of its value");
        }
        if (types.getFirst().matches("java\\.util\\.\\w*(List|Set|Map|Collection|Queue|Deque|Optional)")) {
            throw new GraphRejectedException(
                    "the graph waits for a " + types.getFirst() + ", whose element type is not known. If it expects"
                            + " strings, booleans, Integers, Doubles, lists and maps as they are parsed from"
                            + " JSON, confirm that by specifying the type");
        }
        return types.getFirst();
    }

    private static void requireOpen(GraphSummary graph) {
        require(!graph.status().state().isFinal(), graph, "is " + graph.word());
    }

    private static void requireNoRound(GraphSummary graph) {
        require(
                StandingGraphs.streamOf(graph.status().id().value()).isEmpty(),
                graph,
                "is a round of a stream; use akkord stream");
    }

    private static void require(boolean applies, GraphSummary graph, String otherwise) {
        if (!applies) {
            throw new GraphAction.NotApplicableException(graph, otherwise);
        }
    }
}

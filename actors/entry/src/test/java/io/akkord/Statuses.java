package io.akkord;

import io.akkord.api.GraphHandle;
import io.akkord.api.GraphStatus;
import io.akkord.api.Results;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** Waits for the states of graphs. */
public final class Statuses {

    private Statuses() {}

    /** The first status whose message contains a text. */
    public static String awaitMessage(GraphHandle<?> graph, String text) {
        return await(graph, status -> status.message().orElse("").contains(text))
                .message()
                .orElseThrow();
    }

    /** Waits until the message is exactly this text. */
    static void awaitExactMessage(GraphHandle<?> graph, String text) {
        await(graph, status -> status.message().orElse("").equals(text));
    }

    static void awaitTasks(GraphHandle<?> graph, int count) {
        await(graph, status -> status.tasks() >= count);
    }

    static void awaitState(GraphHandle<?> graph, GraphStatus.State state) {
        await(graph, status -> status.state() == state);
    }

    static GraphStatus awaitEnd(GraphHandle<?> graph) {
        return await(graph, status -> status.state().isFinal());
    }

    private static GraphStatus await(GraphHandle<?> graph, Predicate<GraphStatus> wanted) {
        CompletableFuture<GraphStatus> found = new CompletableFuture<>();
        graph.onProgress(status -> {
            if (wanted.test(status)) {
                found.complete(status);
            }
        });
        return Results.await(found.orTimeout(1, TimeUnit.MINUTES));
    }
}

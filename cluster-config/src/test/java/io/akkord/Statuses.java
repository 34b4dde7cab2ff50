package io.akkord;

import io.akkord.api.GraphHandle;
import io.akkord.api.Results;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Waits for the states of graphs. */
final class Statuses {

    private Statuses() {}

    /** The first status whose message contains a text. */
    static String awaitMessage(GraphHandle<?> graph, String text) {
        CompletableFuture<String> found = new CompletableFuture<>();
        graph.onProgress(status ->
                status.message().filter(message -> message.contains(text)).ifPresent(found::complete));
        return Results.await(found.orTimeout(1, TimeUnit.MINUTES));
    }
}

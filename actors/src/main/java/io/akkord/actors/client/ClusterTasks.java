package io.akkord.actors.client;

import io.akkord.actors.protocol.ClientReply;
import io.akkord.api.GraphId;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** What a client asks of single tasks of one graph, by their names. Safe for use by several threads. */
final class ClusterTasks {
    private final ResultFetcher fetcher;
    private final GraphId id;

    ClusterTasks(ResultFetcher fetcher, GraphId id) {
        this.fetcher = fetcher;
        this.id = id;
    }

    CompletionStage<@Nullable Object> result(String name) {
        return fetcher.result(id, name);
    }

    /** Completes when the task has ended, with whether it has a value. */
    CompletionStage<Boolean> end(String name) {
        return fetcher.end(id, name)
                .thenApply(reply -> reply instanceof ClientReply.ResultInline || reply instanceof ClientReply.ResultAt);
    }
}

package io.akkord.execution.client;

import io.akkord.api.GraphId;
import io.akkord.api.TaskStatus;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GraphCommand;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** What a client asks of single tasks of one graph, by their names. Safe for use by several threads. */
final class ClusterTasks {
    private final GatewayClient gateway;
    private final ResultFetcher fetcher;
    private final GraphId id;
    private final AtomicLong retries = new AtomicLong();

    ClusterTasks(GatewayClient gateway, ResultFetcher fetcher, GraphId id) {
        this.gateway = gateway;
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

    CompletionStage<TaskStatus> status(String name) {
        return gateway.ask(id.value(), client -> new GraphCommand.GetTask(name, client))
                .thenApply(this::only);
    }

    /** Completes with where the task stands afterwards. */
    CompletionStage<TaskStatus> cancel(String name) {
        return gateway.ask(id.value(), client -> new GraphCommand.CancelTask(name, client))
                .thenApply(this::only);
    }

    CompletionStage<Void> retry(String name) {
        return gateway.ask(id.value(), client -> new GraphCommand.RetryTask(name, client))
                .whenComplete((reply, error) -> retries.incrementAndGet())
                .thenAccept(reply -> {
                    if (!(reply instanceof ClientReply.Accepted)) {
                        throw ResultFetcher.exception(reply);
                    }
                });
    }

    /** How many there were: that a task has no value holds only until the next one. */
    long retries() {
        return retries.get();
    }

    /** Adds the tasks behind those that are there. */
    CompletionStage<List<TaskStatus>> all(List<TaskStatus> before) {
        int from = before.size();
        return gateway.ask(id.value(), client -> new GraphCommand.GetTasks(from, client))
                .thenCompose(reply -> before.addAll(states(reply))
                        ? all(before)
                        : CompletableFuture.completedFuture(List.copyOf(before)));
    }

    private TaskStatus only(ClientReply reply) {
        return states(reply).stream().findFirst().orElseThrow(() -> ResultFetcher.unknown(id));
    }

    private static List<TaskStatus> states(ClientReply reply) {
        if (reply instanceof ClientReply.TaskStates states) {
            return states.tasks();
        }
        throw ResultFetcher.exception(reply);
    }
}

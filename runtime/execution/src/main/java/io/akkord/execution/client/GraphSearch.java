package io.akkord.execution.client;

import io.akkord.api.GraphFilter;
import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GatewayCommand;
import io.akkord.core.protocol.GraphCommand;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * One search for graphs: takes their ids from the catalogue page by page, and asks each graph of a page how it is. One that does not
 * answer fails the search, which so leaves nothing out.
 */
public final class GraphSearch {
    private final GatewayClient gateway;
    private final GraphFilter filter;
    private final List<GraphStatus> found = new ArrayList<>();

    GraphSearch(GatewayClient gateway, GraphFilter filter) {
        this.gateway = gateway;
        this.filter = filter;
    }

    /** What was found, with the graphs behind this id. */
    CompletionStage<List<GraphStatus>> behind(String id) {
        boolean ended = filter.states().stream().anyMatch(GraphStatus.State::isFinal);
        return ids(gateway, filter.prefix(), ended, id).thenCompose(this::take);
    }

    /** A page, as {@link GatewayCommand.ListIds} gives it. */
    public static CompletionStage<List<String>> ids(
            GatewayClient gateway, String prefix, boolean ended, String behind) {
        return gateway.askGateway(
                        client -> new GatewayCommand.ListIds(prefix, ended, behind, client), Duration.ofSeconds(5))
                .thenApply(reply -> {
                    if (reply instanceof ClientReply.GraphIds page) {
                        return page.ids();
                    }
                    throw ResultFetcher.exception(reply);
                });
    }

    private CompletionStage<List<GraphStatus>> take(List<String> ids) {
        if (ids.isEmpty()) {
            return CompletableFuture.completedFuture(List.copyOf(found));
        }
        List<CompletableFuture<Optional<GraphStatus>>> asked =
                ids.stream().map(this::status).toList();
        return CompletableFuture.allOf(asked.toArray(CompletableFuture<?>[]::new))
                .thenCompose(all -> {
                    asked.forEach(each -> each.join().filter(filter::accepts).ifPresent(found::add));
                    return behind(ids.getLast());
                });
    }

    /** Empty if the graph was deleted meanwhile. */
    private CompletableFuture<Optional<GraphStatus>> status(String id) {
        return gateway.ask(id, GraphCommand.GetStatus::new)
                .toCompletableFuture()
                .thenApply(reply -> {
                    return switch (reply) {
                        case ClientReply.Status known ->
                            Optional.of(known.status()).filter(status -> status.epoch() > 0);
                        case ClientReply.Damaged damaged -> Optional.of(damaged.asStatus(new GraphId(id)));
                        case ClientReply.PartTaken _,
                                ClientReply.Accepted _,
                                ClientReply.Refused _,
                                ClientReply.Deleted _,
                                ClientReply.OfResult _,
                                ClientReply.Report _,
                                ClientReply.OfCluster _,
                                ClientReply.OfOutbox _ -> throw ResultFetcher.exception(reply);
                    };
                });
    }
}

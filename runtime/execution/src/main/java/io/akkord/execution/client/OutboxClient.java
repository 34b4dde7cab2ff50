package io.akkord.execution.client;

import io.akkord.api.GraphId;
import io.akkord.api.GraphRejectedException;
import io.akkord.api.internal.ApplicationTransaction;
import io.akkord.core.name.UserNames;
import io.akkord.core.outbox.OutboxDelivery;
import io.akkord.core.outbox.OutboxRequest;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GatewayCommand;
import io.akkord.execution.outbox.OutboxWriter;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** What a session asks of its cluster about the outbox. Safe for use by several threads. */
record OutboxClient(GatewayClient gateway) {

    private static final Duration TRY = Duration.ofSeconds(3);

    void add(ApplicationTransaction transaction, GraphId graph, OutboxRequest request) {
        if (!UserNames.mayBe(graph)) {
            throw new IllegalArgumentException(
                    "the name " + graph + " is not that of a workflow with a journal; choose another name");
        }
        if (request.content().length > OutboxRequest.MOST_BYTES) {
            throw new GraphRejectedException("the request for graph " + graph + " takes " + request.content().length
                    + " bytes, and the limit in a transaction is " + OutboxRequest.MOST_BYTES
                    + "; keep large values in your own tables, and pass their keys");
        }

        if (gateway.hasDurableJournal()) {
            OutboxWriter.insert(transaction.connection(), graph, request, verifies -> place(graph, request, verifies));
        } else {
            transaction.afterCommit(() -> deliver(graph, request));
        }
    }

    /** The question passes the guard, which checks and audits it like the request itself. */
    private ClientReply.OutboxPlace place(GraphId graph, OutboxRequest request, boolean verifies) {
        ClientReply reply = gateway.finish(gateway.askGateway(
                client -> new GatewayCommand.UseOutbox(
                        graph.value(), request instanceof OutboxRequest.Signal, verifies, client),
                TRY));
        if (reply instanceof ClientReply.OutboxPlace place) {
            return place;
        }
        throw ResultFetcher.exception(reply);
    }

    private void deliver(GraphId graph, OutboxRequest request) {
        ClientReply reply = new ClientReply.PartTaken(0);
        while (reply instanceof ClientReply.PartTaken wanted) {
            reply = gateway.finish(
                    gateway.ask(graph.value(), client -> request.command(wanted.next(), Optional.empty(), client)));
        }
        OutboxDelivery delivery = OutboxDelivery.of(reply);
        if (delivery.outcome() != OutboxDelivery.Outcome.DELIVERED) {
            throw new GraphRejectedException(
                    "the committed request for graph " + graph + " was refused: " + delivery.problem());
        }
    }

    /** Waits until the outbox has no start of a graph, and tells whether it may have had one. */
    CompletionStage<Boolean> awaitStart(String graph) {
        if (!gateway.hasDurableJournal() || !UserNames.mayBe(new GraphId(graph))) {
            return CompletableFuture.completedFuture(false);
        }
        return awaitStart(graph, gateway.runtime().nanos());
    }

    private CompletionStage<Boolean> awaitStart(String graph, long since) {
        return gateway.askGateway(client -> new GatewayCommand.FindStart(graph, client), TRY)
                .thenCompose(reply -> {
                    if (!(reply instanceof ClientReply.StartPending start)) {
                        throw ResultFetcher.exception(reply);
                    }
                    if (!start.pending()) {
                        return CompletableFuture.completedFuture(start.possible());
                    }
                    Duration pause = OutboxDelivery.pauseAfter(gateway.runtime().nanos() - since);
                    return CompletableFuture.supplyAsync(
                                    () -> graph, gateway.runtime().after(pause))
                            .thenCompose(again -> awaitStart(again, since));
                });
    }
}

package io.akkord.actors.outbox;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import io.akkord.actors.serialization.ActorRecipient;
import io.akkord.api.GraphId;
import io.akkord.api.internal.ApiAccess;
import io.akkord.core.outbox.OutboxDelivery;
import io.akkord.core.outbox.OutboxRequest;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GatewayCommand;
import io.akkord.persistence.outbox.OutboxTable;
import io.akkord.persistence.postgres.JournalPool;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Takes claimed rows to their graphs, and stores the outcomes. No method blocks. */
record OutboxCourier(ActorSystem<?> system, ActorRef<GatewayCommand> gateway, JournalPool pool, OutboxTable table) {

    private static final Logger LOG = LoggerFactory.getLogger(OutboxCourier.class);

    /** @param nanos a time before the database granted the claims */
    record Claims(List<OutboxTable.Claim> rows, long nanos) {
        static final Claims NONE = new Claims(List.of(), 0);
    }

    CompletionStage<Claims> claim(int most) {
        return claiming(connection -> table.claim(connection, most));
    }

    private CompletionStage<Claims> claiming(JournalPool.Work<List<OutboxTable.Claim>> statement) {
        return pool.submit(connection -> {
            long before = System.nanoTime();
            return new Claims(statement.with(connection), before);
        });
    }

    /** Completes with the claim on the next row of the same graph, if there is one. */
    CompletionStage<Claims> deliver(OutboxTable.Claim row, long claimedNanos) {
        return send(row, claimedNanos + OutboxTable.CLAIM_TIME.toNanos())
                .thenCompose(delivery -> claiming(connection -> store(connection, row, delivery)));
    }

    private CompletionStage<OutboxDelivery> send(OutboxTable.Claim row, long expiry) {
        try {
            return sendFrom(0, row, OutboxRequest.decode(row.request()), expiry)
                    .exceptionally(silence -> OutboxDelivery.UNANSWERED);
        } catch (IllegalArgumentException e) {
            return CompletableFuture.completedStage(
                    new OutboxDelivery(OutboxDelivery.Outcome.REFUSED, "the row is malformed: " + e.getMessage()));
        } catch (IllegalStateException systemEnded) {
            return CompletableFuture.completedStage(OutboxDelivery.UNANSWERED);
        }
    }

    /** Nothing is sent under an expired claim, because the graph may have been started and deleted meanwhile. */
    private CompletionStage<OutboxDelivery> sendFrom(
            int part, OutboxTable.Claim row, OutboxRequest request, long expiry) {
        GraphId graph = ApiAccess.INSTANCE.graphIdOfKey(row.graphKey());
        Duration left = Duration.ofNanos(expiry - System.nanoTime());
        if (left.toMillis() <= 0) {
            return CompletableFuture.completedStage(OutboxDelivery.UNANSWERED);
        }
        return ActorRecipient.<ClientReply>ask(
                        system,
                        self -> gateway.tell(new GatewayCommand.ToGraph(
                                graph.value(), request.command(part, Optional.of(row.timeline()), self))),
                        left)
                .thenCompose(reply -> reply instanceof ClientReply.PartTaken wanted
                        ? sendFrom(wanted.next(), row, request, expiry)
                        : CompletableFuture.completedStage(OutboxDelivery.of(reply)));
    }

    private List<OutboxTable.Claim> store(Connection connection, OutboxTable.Claim row, OutboxDelivery delivery)
            throws SQLException {
        if (delivery.outcome() == OutboxDelivery.Outcome.DELIVERED) {
            return table.finish(connection, row);
        }
        if (delivery.outcome() == OutboxDelivery.Outcome.REFUSED) {
            if (table.refuse(connection, row, delivery.problem())) {
                LOG.error(
                        "a committed start or signal for graph {} was refused, and is kept for \"akkord journal outbox\": {}",
                        row.graphKey(),
                        delivery.problem());
            }
        } else if (table.postpone(connection, row, delivery.problem())
                && row.tries() >= 4
                && Integer.bitCount(row.tries()) == 1) {
            LOG.warn(
                    "a committed start or signal for graph {} still waits after {} tries: {}",
                    row.graphKey(),
                    row.tries(),
                    delivery.problem());
        }
        return List.of();
    }

    void reportRefused() {
        pool.submit(table::countRefused).thenAccept(count -> {
            if (count > 0) {
                LOG.warn(
                        "{} committed starts or signals were refused; retry or discard them with \"akkord journal outbox\"",
                        count);
            }
        });
    }
}

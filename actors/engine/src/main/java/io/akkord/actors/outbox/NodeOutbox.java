package io.akkord.actors.outbox;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Extension;
import akka.actor.typed.ExtensionId;
import akka.actor.typed.Props;
import io.akkord.api.GraphId;
import io.akkord.core.name.UserNames;
import io.akkord.core.outbox.OutboxRequest;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GatewayCommand;
import io.akkord.persistence.outbox.OutboxRow;
import io.akkord.persistence.outbox.OutboxTable;
import io.akkord.persistence.postgres.JournalPool;
import io.akkord.persistence.postgres.PostgresDatabase;
import io.akkord.persistence.store.JournalBackend;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The outbox as one coordinator sees it. While the database is away, a question gets no answer, and its client repeats it. */
public final class NodeOutbox implements Extension {

    private final ActorSystem<?> system;
    private final boolean isInDatabase;
    private volatile ActorRef<OutboxRelay.Message> relay;
    private volatile ClientReply.@Nullable OutboxPlace place;

    private NodeOutbox(ActorSystem<?> system) {
        this.system = system;
        this.isInDatabase = JournalBackend.POSTGRESQL.isUsedBy(system);
        this.relay = system.ignoreRef();
    }

    public static NodeOutbox of(ActorSystem<?> system) {
        return system.registerExtension(Id.INSTANCE);
    }

    /** @param gateway has no guard, because clients pass that before they write a row */
    public void startRelay(ActorRef<GatewayCommand> gateway) {
        relay = system.systemActorOf(
                OutboxRelay.create(new OutboxCourier(system, gateway, pool(), table())),
                "akkord-outbox",
                Props.empty());
        locate();
    }

    /** The place is remembered, because the transactions that wait for it may hold all connections of a pooler. */
    public void use(GatewayCommand.UseOutbox use) {
        if (!isInDatabase) {
            use.replyTo()
                    .tell(
                            new ClientReply.Refused(
                                    "a start or a signal in a transaction needs a journal in the application's PostgreSQL database, but this journal is in a directory; set akkord.journal.backend = postgresql"));
            return;
        }
        relay.tell(OutboxRelay.Prompt.EXPECT_COMMIT);
        ClientReply known = place;
        if (known == null || use.verifies()) {
            locate().thenAccept(use.replyTo()::tell);
        } else {
            use.replyTo().tell(known);
        }
    }

    private CompletionStage<ClientReply> locate() {
        return pool().submit(connection -> {
            ClientReply.OutboxPlace found =
                    new ClientReply.OutboxPlace(table().tables().schema(), table().database(connection));
            place = found;
            return found;
        });
    }

    public void find(GatewayCommand.FindStart find) {
        hasPending(find.graph(), false)
                .thenAccept(isPending -> find.replyTo().tell(new ClientReply.StartPending(isInDatabase, isPending)));
    }

    /**
     * Runs an action that makes the cluster forget a graph, unless the graph must still recognize a repeated delivery. The
     * catalogue and clients repeat such requests.
     */
    public void unlessPending(String graph, Runnable forget) {
        if (!isInDatabase) {
            forget.run();
            return;
        }
        hasPending(graph, true).thenAccept(isPending -> {
            if (!isPending) {
                forget.run();
            }
        });
    }

    private CompletionStage<Boolean> hasPending(String graph, boolean countsSignals) {
        Optional<GraphId> name = isInDatabase ? userName(graph) : Optional.empty();
        if (name.isEmpty()) {
            return CompletableFuture.completedStage(false);
        }
        return pool().submit(connection -> {
            boolean isPending = table().hasPending(connection, name.get(), countsSignals);
            if (isPending) {
                relay.tell(OutboxRelay.Prompt.EXPECT_COMMIT);
            }
            return isPending;
        });
    }

    private static Optional<GraphId> userName(String graph) {
        try {
            return Optional.of(new GraphId(graph)).filter(UserNames::mayBe);
        } catch (IllegalArgumentException invalid) {
            return Optional.empty();
        }
    }

    public void read(GatewayCommand.ReadOutbox read) {
        CompletionStage<Optional<OutboxRow>> last = isInDatabase
                ? pool().submit(connection -> table().lastBelow(connection, read.below()))
                : CompletableFuture.completedStage(Optional.empty());
        last.thenAccept(row -> {
            byte[] bytes = row.map(OutboxRow::encode).orElse(new byte[0]);
            int end = OutboxRequest.lastPart(bytes);
            read.replyTo()
                    .tell(new ClientReply.OutboxPart(
                            row.map(OutboxRow::id).orElse(0L),
                            OutboxRequest.part(bytes, Math.min(end, read.part())),
                            read.part() >= end));
        });
    }

    private JournalPool pool() {
        return PostgresDatabase.of(system).pool();
    }

    private OutboxTable table() {
        return new OutboxTable(PostgresDatabase.of(system).tables());
    }

    private static final class Id extends ExtensionId<NodeOutbox> {
        private static final Id INSTANCE = new Id();

        @Override
        public NodeOutbox createExtension(ActorSystem<?> system) {
            return new NodeOutbox(system);
        }
    }
}

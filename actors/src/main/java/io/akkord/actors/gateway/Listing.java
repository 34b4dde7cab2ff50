package io.akkord.actors.gateway;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import io.akkord.actors.serialization.ActorRecipient;
import io.akkord.actors.serialization.Replies;
import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.core.admin.GraphSummary;
import io.akkord.core.protocol.CatalogueReply;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GatewayCommand;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.Recipient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Makes one listing: takes the catalogue's answer, asks each graph for its status, and answers the client when all have
 * answered or had their time. Without an answer of the catalogue it ends silently, and the client asks again.
 */
final class Listing extends AbstractBehavior<Object> {

    /** Closed graphs that a listing shows. */
    private static final int CLOSED_SHOWN = 20;

    private static final Duration PATIENCE = Duration.ofSeconds(3);

    private record NoCatalogue() {}

    private record Answer(String graph, @Nullable ClientReply reply) {}

    private final ActorRef<GatewayCommand> gateway;
    private final Recipient<ClientReply> client;
    private final List<GraphStatus> statuses = new ArrayList<>();
    private int missing;

    private Listing(ActorContext<Object> context, ActorRef<GatewayCommand> gateway, Recipient<ClientReply> client) {
        super(context);
        this.gateway = gateway;
        this.client = client;
    }

    static Behavior<Object> create(ActorRef<GatewayCommand> gateway, Recipient<ClientReply> client) {
        return Behaviors.setup(context -> {
            context.scheduleOnce(PATIENCE, context.getSelf(), new NoCatalogue());
            return new Listing(context, gateway, client);
        });
    }

    @Override
    public Receive<Object> createReceive() {
        return newReceiveBuilder()
                .onMessage(CatalogueReply.Listing.class, this::onListing)
                .onMessage(CatalogueReply.Unusable.class, unusable -> {
                    client.tell(new ClientReply.Damaged(unusable.message()));
                    return Behaviors.stopped();
                })
                .onMessage(Answer.class, this::onAnswer)
                .onMessage(NoCatalogue.class, nothing -> missing == 0 ? Behaviors.stopped() : this)
                .build();
    }

    private Behavior<Object> onListing(CatalogueReply.Listing listing) {
        List<String> closed = listing.closed();
        List<String> graphs = Stream.concat(
                        listing.open().stream(),
                        closed.subList(Math.max(0, closed.size() - CLOSED_SHOWN), closed.size()).stream())
                .toList();
        missing = graphs.size();
        graphs.forEach(graph -> getContext()
                .pipeToSelf(
                        Replies.<ClientReply>ask(
                                getContext().getSystem(),
                                self -> gateway.tell(new GatewayCommand.ToGraph(
                                        graph, new GraphCommand.GetStatus(ActorRecipient.of(self)))),
                                PATIENCE),
                        (reply, error) -> new Answer(graph, reply)));
        return endIfAll();
    }

    private Behavior<Object> onAnswer(Answer answer) {
        missing--;
        if (answer.reply() instanceof ClientReply.Status status) {
            statuses.add(status.status());
        } else if (answer.reply() instanceof ClientReply.Damaged damaged) {
            statuses.add(damaged.asStatus(new GraphId(answer.graph())));
        } else if (answer.reply() == null) {
            statuses.add(GraphSummary.notAnswering(new GraphId(answer.graph()), PATIENCE)
                    .status());
        }
        return endIfAll();
    }

    private Behavior<Object> endIfAll() {
        if (missing > 0) {
            return this;
        }
        Replies.send(client, new ClientReply.Graphs(List.copyOf(statuses)));
        return Behaviors.stopped();
    }
}

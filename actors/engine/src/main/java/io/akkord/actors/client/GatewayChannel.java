package io.akkord.actors.client;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import io.akkord.actors.membership.WorkerIdentity;
import io.akkord.actors.serialization.ActorRecipient;
import io.akkord.core.coordination.Request;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GatewayCommand;
import io.akkord.core.protocol.Recipient;
import io.akkord.execution.clock.SleeplessClock;
import io.akkord.execution.coordination.ArbiterChannel;
import io.akkord.execution.coordination.CoordinationClient;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The way to the cluster's arbiter by its gateways. Replies come to an actor, which each actor system of the session gets anew. */
final class GatewayChannel implements ArbiterChannel {

    private final ActorGatewayClient gateway;
    private final String name = UUID.randomUUID().toString();

    /** The classic one: typed systems of one name are equal. */
    private akka.actor.@Nullable ActorSystem system;

    private @Nullable Recipient<ClientReply> address;
    private Runnable avoid = () -> {};

    private GatewayChannel(ActorGatewayClient gateway) {
        this.gateway = gateway;
    }

    /** A client with a lease of its own, named so that a coordinator on this machine can tell when its process is gone. */
    static CoordinationClient client(ActorGatewayClient gateway) {
        GatewayChannel channel = new GatewayChannel(gateway);
        return new CoordinationClient(WorkerIdentity.ofThisProcess(0) + "-" + channel.name, channel);
    }

    @Override
    public void send(Request request, CoordinationClient from) {
        address(from).ifPresent(replyTo -> avoid = gateway.tell(new GatewayCommand.Coordinate(request, replyTo)));
    }

    /** Empty while the actor system ends. */
    private Optional<Recipient<ClientReply>> address(CoordinationClient client) {
        ActorSystem<?> present = gateway.system();
        try {
            if (!present.classicSystem().equals(system)) {
                address = ActorRecipient.of(
                        present.systemActorOf(receiver(client), "akkord-asker-" + name, Props.empty()));
                system = present.classicSystem();
            }
            return Optional.ofNullable(address);
        } catch (IllegalStateException ending) {
            return Optional.empty();
        }
    }

    private static Behavior<ClientReply> receiver(CoordinationClient client) {
        return Behaviors.receiveMessage(reply -> {
            switch (reply) {
                case ClientReply.Coordinated coordinated -> client.received(coordinated.reply());
                case ClientReply.Damaged(var message) -> client.refused(message);
                case ClientReply.Refused(var message, var _) -> client.rejected(message);
                case ClientReply.CodeWanted _,
                        ClientReply.NodeLeaves _,
                        ClientReply.NodeUnknown _,
                        ClientReply.Graphs _,
                        ClientReply.GraphIds _,
                        ClientReply.PartTaken _,
                        ClientReply.Accepted _,
                        ClientReply.Status _,
                        ClientReply.Deleted _,
                        ClientReply.OfResult _,
                        ClientReply.Report _,
                        ClientReply.OfOutbox _ -> {}
            }
            return Behaviors.same();
        });
    }

    @Override
    public void doubt() {
        avoid.run();
    }

    @Override
    public boolean isOwn() {
        return gateway.hasOwnCoordinator();
    }

    @Override
    public long nanoTime() {
        return SleeplessClock.nanoTime();
    }
}

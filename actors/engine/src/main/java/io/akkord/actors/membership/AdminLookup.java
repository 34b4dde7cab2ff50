package io.akkord.actors.membership;

import akka.actor.Address;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.ActorSystem;
import io.akkord.actors.protocol.AdminCommand;
import java.util.concurrent.CompletionStage;

/** Finds the actor of a node that answers operators. */
public final class AdminLookup {

    public static final String NAME = "akkord-admin";

    private AdminLookup() {}

    /** The endpoint of a node. Fails if the node does not answer, or is still starting. */
    public static CompletionStage<ActorRef<AdminCommand>> of(ActorSystem<?> system, Address node) {
        return VersionAnnouncement.find(
                        system,
                        node,
                        Addresses.gateway(VersionAnnouncement.own(system).protocol()))
                .thenApply(gateway -> {
                    if (gateway.isEmpty()) {
                        throw new IllegalStateException(node + " is still starting, or has another protocol");
                    }
                    return ActorRefResolver.get(system).resolveActorRef(Addresses.path(node, NAME));
                });
    }
}

package io.akkord.actors.gateway;

import akka.actor.Address;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import io.akkord.actors.membership.Addresses;
import io.akkord.actors.membership.Members;
import io.akkord.actors.membership.VersionAnnouncement;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.DirectoryCommand;
import io.akkord.core.protocol.GatewayCommand;
import java.util.List;
import java.util.Optional;

/**
 * What becomes of the wish that a node leaves: a coordinator hears it itself, a worker from a coordinator's directory with its
 * next heartbeat. For the gateway's thread.
 */
final class NodeLeaving {

    private final ActorSystem<?> system;
    private final ActorRef<DirectoryCommand> directory;
    private final Runnable leave;

    /** @param leave has this node leave in good order */
    NodeLeaving(ActorSystem<?> system, ActorRef<DirectoryCommand> directory, Runnable leave) {
        this.system = system;
        this.directory = directory;
        this.leave = leave;
    }

    void asked(GatewayCommand.AskToLeave ask) {
        List<Address> coordinators = Members.coordinators(system);
        Address self = system.address();
        Optional<Address> named = coordinators.stream()
                .filter(address -> Addresses.of(address).equals(ask.node()))
                .findFirst();
        if (named.isPresent() && named.get().equals(self)) {
            askSelf(ask, coordinators.size());
        } else if (named.isPresent()) {
            VersionAnnouncement.gateway(system, named.get()).tell(ask);
        } else if (coordinators.contains(self)) {
            directory.tell(new DirectoryCommand.AskToLeave(ask.node(), ask.replyTo()));
        } else if (!coordinators.isEmpty()) {
            VersionAnnouncement.gateway(system, coordinators.getFirst()).tell(ask);
        }
    }

    private void askSelf(GatewayCommand.AskToLeave ask, int coordinators) {
        if (coordinators == 1) {
            ask.replyTo()
                    .tell(new ClientReply.Refused(ask.node()
                            + " is the only coordinator: no other node can take over its graphs. To stop it anyway,"
                            + " send SIGTERM to its process; the graphs resume when it restarts"));
            return;
        }
        ask.replyTo().tell(new ClientReply.NodeLeaves(ask.node()));
        leave.run();
    }
}

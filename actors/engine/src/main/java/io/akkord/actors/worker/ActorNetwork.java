package io.akkord.actors.worker;

import akka.actor.Address;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.ActorSystem;
import io.akkord.actors.connection.DirectConnections;
import io.akkord.actors.link.CborMessageCodec;
import io.akkord.actors.membership.Addresses;
import io.akkord.actors.serialization.ActorRecipient;
import io.akkord.core.link.LinkCodecs;
import io.akkord.core.link.Route;
import io.akkord.core.message.WorkerAddress;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.Recipient;
import io.akkord.core.protocol.WorkerCommand;
import io.akkord.core.worker.link.WorkerNetwork;
import java.util.Optional;

/** Sends a worker's frames over direct connections or through Akka. */
record ActorNetwork(ActorSystem<?> system, Recipient<WorkerCommand> self, DirectConnections connections)
        implements WorkerNetwork {
    @Override
    public LinkCodecs codecs() {
        return CborMessageCodec.ALL;
    }

    @Override
    public boolean isLocal(Recipient<?> recipient) {
        return recipient.isLocal();
    }

    @Override
    public Recipient<WorkerCommand> resolve(WorkerAddress peer) {
        return ActorRecipient.of(ActorRefResolver.get(system).resolveActorRef(peer.path()));
    }

    @Override
    public boolean isMember(Recipient<WorkerCommand> peer) {
        return Addresses.members(system).test(nodeOf(peer));
    }

    @Override
    public Route<GraphCommand> toSupervisor(Recipient<GraphCommand> supervisor) {
        return connections.to(ActorRecipient.refOf(supervisor));
    }

    @Override
    public Route<WorkerCommand> toPeer(Recipient<WorkerCommand> peer) {
        return connections.onDemand(ActorRecipient.refOf(peer));
    }

    @Override
    public void listensAt(Recipient<WorkerCommand> peer, WorkerAddress address) {
        connections.listensAt(ActorRecipient.refOf(peer), address.transferHost(), address.transferPort());
    }

    @Override
    public void drop(Recipient<WorkerCommand> peer, Optional<Recipient<WorkerCommand>> successor) {
        if (successor.filter(next -> nodeOf(next).equals(nodeOf(peer))).isEmpty()) {
            connections.drop(nodeOf(peer));
        }
    }

    private static Address nodeOf(Recipient<?> recipient) {
        return ActorRecipient.refOf(recipient).path().address();
    }
}

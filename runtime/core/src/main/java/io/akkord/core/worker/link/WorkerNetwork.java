package io.akkord.core.worker.link;

import io.akkord.core.link.LinkCodecs;
import io.akkord.core.link.Route;
import io.akkord.core.message.WorkerAddress;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.Recipient;
import io.akkord.core.protocol.WorkerCommand;
import java.util.Optional;

/** How a worker's frames reach supervisors and other workers. */
public interface WorkerNetwork {
    /** Returns the worker's own address. */
    Recipient<WorkerCommand> self();

    LinkCodecs codecs();

    /** Returns whether the messages for this recipient are passed as objects. */
    boolean isLocal(Recipient<?> recipient);

    Recipient<WorkerCommand> resolve(WorkerAddress peer);

    boolean isMember(Recipient<WorkerCommand> peer);

    default Route<GraphCommand> toSupervisor(Recipient<GraphCommand> supervisor) {
        return supervisor::tell;
    }

    default Route<WorkerCommand> toPeer(Recipient<WorkerCommand> peer) {
        return peer::tell;
    }

    /** Learns where a peer accepts connections. */
    default void listensAt(Recipient<WorkerCommand> peer, WorkerAddress address) {}

    /** Closes the connections to a peer, unless its successor needs them. */
    default void drop(Recipient<WorkerCommand> peer, Optional<Recipient<WorkerCommand>> successor) {}
}

package io.akkord.actors.worker;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.ActorSystem;
import io.akkord.actors.connection.DirectConnections;
import io.akkord.actors.membership.Addresses;
import io.akkord.core.message.ToPeer;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.message.ToWorker;
import io.akkord.core.message.WorkerAddress;
import io.akkord.core.protocol.LocalSupervisorFrame;
import io.akkord.core.protocol.WorkerCommand;
import io.akkord.core.worker.WorkerCore;
import io.akkord.execution.clock.AwakeClock;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/**
 * The links of a worker, with the dataflow behind them. Whoever has something for them does it in a thread of its own: the
 * worker's actor, a line from another node, a slot that has ended a task. All of it happens under the host's lock; frames leave
 * when that is given back.
 */
final class Links {

    private final WorkerHost host;
    private final WorkerCore core;
    private final SupervisorLinks supervisors;
    private final PeerLinks peers;
    private final Queue<Runnable> leaving = new ConcurrentLinkedQueue<>();

    Links(WorkerHost host, long incarnation, ActorRef<WorkerCommand> self, ActorSystem<?> system) {
        DirectConnections lines = DirectConnections.get(system);
        this.host = host;
        this.core = host.core();
        this.supervisors =
                new SupervisorLinks(host.workerId(), host.epochs(), host.leases(), lines, leaving::add, core::received);
        this.peers = new PeerLinks(
                host.workerId(),
                incarnation,
                self,
                ActorRefResolver.get(system),
                lines,
                Addresses.members(system),
                leaving::add,
                core::received);
    }

    /** Takes a frame; {@link #flush} is to follow when no other one waits. False if the message is no frame. */
    boolean take(WorkerCommand message) {
        if (message instanceof LocalSupervisorFrame frame) {
            host.locked(() -> supervisors.receive(frame));
        } else if (message instanceof WorkerMessage.LocalPeerFrame frame) {
            host.locked(() -> peers.receive(frame));
        } else if (message instanceof WorkerCommand.SupervisorFrame frame) {
            host.locked(() -> supervisors.receive(LocalSupervisorFrame.of(frame)));
        } else if (message instanceof WorkerCommand.PeerFrame frame) {
            host.locked(() -> peers.receive(WorkerMessage.LocalPeerFrame.of(frame)));
        } else {
            return false;
        }
        return true;
    }

    /** Everything that had arrived is in: starts what is ready, sends what gathered; completions only if they are to be reported. */
    void flush(boolean report) {
        host.locked(() -> {
            if (report) {
                core.report();
            }
            core.flush();
            long now = System.nanoTime();
            supervisors.flush(now);
            peers.flush(AwakeClock.at(now));
        });
        leave();
    }

    /** To be called every 100 ms or so. */
    void tick() {
        host.locked(() -> {
            long now = System.nanoTime();
            supervisors.tick(now);
            peers.tick(AwakeClock.at(now));
        });
        leave();
    }

    /** Whether the worker has no graph and its links need no tick. The caller holds the host's lock. */
    boolean isIdle() {
        return host.epochs().isEmpty() && supervisors.isEmpty() && peers.isIdle();
    }

    private void leave() {
        for (Runnable frame = leaving.poll(); frame != null; frame = leaving.poll()) {
            frame.run();
        }
    }

    /** Links under a registration are void. */
    void registrationEnded(long registration) {
        host.locked(() -> supervisors.registrationEnded(registration, AwakeClock.nanoTime()));
    }

    /** Drops the graphs that no supervisor has claimed for so long; their ids. */
    List<String> abandon(long nanos) {
        List<String> graphs = new ArrayList<>();
        host.locked(() -> {
            graphs.addAll(supervisors.abandoned(nanos, AwakeClock.nanoTime()));
            graphs.forEach(graph -> {
                core.received(graph, new ToWorker.CloseGraph());
                host.forgetGraph(graph);
            });
        });
        return graphs;
    }

    void toSupervisor(String graph, ToSupervisor message) {
        supervisors.send(graph, message);
    }

    boolean hasRoomToSupervisor(String graph) {
        return supervisors.hasRoom(graph);
    }

    void toPeer(String workerId, ToPeer message) {
        peers.send(workerId, message);
    }

    void knowPeers(List<WorkerAddress> addresses) {
        peers.know(addresses);
    }

    /** Ids of workers that do not answer. */
    List<String> unanswered() {
        return peers.unanswered();
    }

    @Nullable
    WorkerAddress peer(String workerId) {
        return peers.address(workerId);
    }
}

package io.akkord.simulation.cluster;

import io.akkord.core.lease.LeaseTimes;
import io.akkord.core.link.LinkCodecs;
import io.akkord.core.link.Route;
import io.akkord.core.message.ToPeer;
import io.akkord.core.message.ToWorker;
import io.akkord.core.message.WorkerAddress;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.LocalPeerFrame;
import io.akkord.core.protocol.LocalSupervisorFrame;
import io.akkord.core.protocol.LocalWorkerFrame;
import io.akkord.core.protocol.Recipient;
import io.akkord.core.protocol.WorkerCommand;
import io.akkord.core.worker.link.PeerLinks;
import io.akkord.core.worker.link.SupervisorLinks;
import io.akkord.core.worker.link.WorkerNetwork;
import java.util.Map;
import java.util.Objects;

/** Connects the production links of a worker's actor system to the simulated network. */
final class SimWorkerLinks implements WorkerNetwork {
    private record Address(SimWorker worker, long incarnation) implements Recipient<WorkerCommand> {
        @Override
        public void tell(WorkerCommand frame) {
            worker.send(incarnation, frame);
        }
    }

    final SupervisorLinks supervisors;
    final PeerLinks peers;
    private final SimCluster cluster;
    private final SimWorker worker;
    private final Address self;

    SimWorkerLinks(SimCluster cluster, SimWorker worker, Map<String, Long> epochs, LeaseTimes leases) {
        this.cluster = cluster;
        this.worker = worker;
        this.self = new Address(worker, worker.incarnation());
        this.supervisors = new SupervisorLinks(worker.id(), epochs, leases, this, Runnable::run, this::fromSupervisor);
        this.peers = new PeerLinks(worker.id(), worker.incarnation(), this, Runnable::run, this::fromPeer);
    }

    void receive(WorkerCommand command) {
        if (command instanceof LocalSupervisorFrame frame) {
            supervisors.receive(frame, cluster.time().now());
        } else {
            peers.receive((LocalPeerFrame) command, worker.awakeNanos());
        }
    }

    /** Gives a bare acknowledgement the same form as the other frames. */
    static WorkerCommand local(WorkerCommand command) {
        if (command instanceof WorkerCommand.SupervisorFrame frame) {
            return LocalSupervisorFrame.of(frame);
        }
        return command instanceof WorkerCommand.PeerFrame frame ? LocalPeerFrame.of(frame) : command;
    }

    private void fromSupervisor(String graph, ToWorker message) {
        SimTrace.log(cluster, graph, () -> worker.id() + " takes " + SimTrace.show(message));
        cluster.noteMessage(message);
        ToWorker taken = cluster.seams().taken(worker.id(), graph, message);
        if (taken == null) {
            return;
        }
        switch (taken) {
            case ToWorker.Dispatch dispatch -> cluster.world(graph).statistics().accepted(dispatch.tasks().length);
            case ToWorker.Recorded(var tasks) ->
                cluster.world(graph).statistics().recorded(tasks.length);
            case ToWorker.OpenGraph _,
                    ToWorker.DefineOperations _,
                    ToWorker.DefineOptions _,
                    ToWorker.DefineWorkers _,
                    ToWorker.MoveInputs _,
                    ToWorker.SupplyInputs _,
                    ToWorker.Release _,
                    ToWorker.Cancel _,
                    ToWorker.Retract _,
                    ToWorker.HandBack _,
                    ToWorker.KeepResults _,
                    ToWorker.MayLeave _,
                    ToWorker.RemainingWork _,
                    ToWorker.CloseGraph _,
                    ToWorker.Answer _,
                    ToWorker.EarlierTries _,
                    ToWorker.Recall _,
                    ToWorker.DefineExchange _,
                    ToWorker.ForgetExchange _,
                    ToWorker.FetchInputs _,
                    ToWorker.Unwanted _,
                    ToWorker.Yield _,
                    ToWorker.ReportRetries _,
                    ToWorker.OpenBranch _,
                    ToWorker.RecordedDigests _ -> {}
        }
        worker.core().received(graph, taken);
    }

    private void fromPeer(String from, ToPeer message) {
        SimTrace.log(cluster, () -> worker.id() + " from " + from + ": " + SimTrace.show(message));
        cluster.noteMessage(message);
        ToPeer whispered = cluster.seams().whispered(from, message);
        if (whispered != null) {
            worker.core().received(from, whispered);
        }
    }

    @Override
    public Route<GraphCommand> toSupervisor(Recipient<GraphCommand> supervisor) {
        SimSupervisor.Address addressee = (SimSupervisor.Address) supervisor;
        return command -> {
            LocalWorkerFrame frame = command instanceof GraphCommand.WorkerFrame bare
                    ? LocalWorkerFrame.of(bare)
                    : (LocalWorkerFrame) command;
            SimCoordinator to = addressee.world().coordinator();
            if (to != null && !worker.isCutOff() && cluster.seams().sends(to.address(), frame)) {
                cluster.network().carry(to, () -> to.workerFrame(addressee, frame));
            }
        };
    }

    @Override
    public Route<WorkerCommand> toPeer(Recipient<WorkerCommand> peer) {
        return frame -> {
            if (!cluster.partings()
                    .isBetween(worker.id(), ((Address) peer).worker().id())) {
                peer.tell(frame);
            }
        };
    }

    @Override
    public Recipient<WorkerCommand> resolve(WorkerAddress peer) {
        return new Address(Objects.requireNonNull(cluster.worker(peer.workerId())), peer.incarnation());
    }

    @Override
    public boolean isMember(Recipient<WorkerCommand> peer) {
        return ((Address) peer).worker().isAlive();
    }

    @Override
    public Recipient<WorkerCommand> self() {
        return self;
    }

    @Override
    public LinkCodecs codecs() {
        return LinkCodecs.NONE;
    }

    @Override
    public boolean isLocal(Recipient<?> recipient) {
        return true;
    }
}

package io.akkord.actors;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.ActorSystem;
import io.akkord.actors.membership.Addresses;
import io.akkord.actors.membership.LeaseKeeper;
import io.akkord.actors.membership.WorkerIdentity;
import io.akkord.actors.node.NodeSettings;
import io.akkord.actors.worker.WorkerActor;
import io.akkord.actors.worker.WorkerHost;
import io.akkord.actors.worker.WorkerMessage;
import io.akkord.core.lease.LeaseHolder;
import io.akkord.core.liveness.AdaptiveTimeout;
import io.akkord.core.liveness.StuckBody;
import io.akkord.core.liveness.WorkerDeath;
import io.akkord.core.liveness.WorkerInfo;
import io.akkord.core.load.LoadByCoordinator;
import io.akkord.core.protocol.LeaseReply;
import io.akkord.core.protocol.WorkerCommand;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** The actors of a node's worker on one actor system: the worker itself, and the keeper of its leases. */
final class WorkerRole {

    /** The events for which the node waits. */
    record Events(
            CompletableFuture<Void> registered,
            CompletableFuture<Void> orphaned,
            CompletableFuture<Void> askedToLeave) {}

    private final ActorSystem<?> system;
    private final WorkerHost host;
    private final ActorRef<WorkerCommand> worker;
    private final ActorRef<LeaseReply> lease;

    /** Starts the actors. */
    WorkerRole(ActorSystem<?> system, NodeSettings settings, Set<String> roles, WorkerHost host, Events events) {
        this.system = system;
        this.host = host;
        if (roles.contains(NodeSettings.COORDINATOR)) {
            host.executing().sharedWithCoordinator();
        }
        long incarnation = host.nextIncarnation();
        this.worker = system.systemActorOf(WorkerActor.create(host, incarnation), Addresses.WORKER, NodeRuntime.ACTORS);
        WorkerInfo info = new WorkerInfo(
                host.workerId(),
                0,
                incarnation,
                Addresses.of(system),
                rolesAndLabels(roles, settings),
                settings.worker().slots(),
                settings.worker().resources(),
                settings.worker().memoryLimit(),
                ActorRefResolver.get(system).toSerializationFormat(worker),
                settings.transfer().host(),
                host.transferServer().port());

        this.lease = system.systemActorOf(
                LeaseKeeper.create(
                        info,
                        worker,
                        settings.worker().heartbeat(),
                        settings.worker().orphanAfter(),
                        new KeptWorker(host, worker, events)),
                "akkord-lease",
                NodeRuntime.CONTROL);
        host.leases().askBy(registration -> lease.tell(new LeaseKeeper.Ask(registration)));
        host.onLoadChange(() -> lease.tell(new LeaseKeeper.LoadChanged()));
    }

    private static Set<String> rolesAndLabels(Set<String> roles, NodeSettings settings) {
        return Set.copyOf(Stream.concat(roles.stream(), settings.worker().labels().stream())
                .toList());
    }

    /** Announces that the worker is leaving, and completes the future when it may. */
    void drain(CompletableFuture<Void> mayLeave) {
        lease.tell(new LeaseKeeper.Announce());
        worker.tell(new WorkerMessage.Depart(mayLeave));
    }

    void stop() {
        lease.tell(new LeaseKeeper.Stop());
        worker.tell(new WorkerMessage.Stop());
        if (host.isClosing() && Addresses.isAlone(system)) {
            WorkerIdentity.retire(host.workerId());
        }
    }

    /** What a lease keeper tells and asks. */
    private record KeptWorker(WorkerHost host, ActorRef<WorkerCommand> worker, Events events) implements LeaseHolder {

        @Override
        public void registered() {
            events.registered().complete(null);
        }

        @Override
        public void leaseConfirmed(long registration, long sentNanos, long leaseNanos) {
            if (host.leases().confirmed(registration, sentNanos, leaseNanos)) {
                worker.tell(new WorkerMessage.Flush());
            }
        }

        @Override
        public void registrationEnded(long registration) {
            host.registrationEnded(registration);
            worker.tell(new WorkerMessage.RegistrationEnded(registration));
        }

        @Override
        public void orphaned() {
            events.orphaned().complete(null);
        }

        @Override
        public boolean isLeaving() {
            return host.isClosing();
        }

        @Override
        public void askedToLeave() {
            events.askedToLeave().complete(null);
        }

        @Override
        public List<StuckBody> stuckBodies() {
            return host.stuckBodies();
        }

        @Override
        public LoadByCoordinator load() {
            return host.load();
        }

        @Override
        public List<WorkerDeath> foundDead() {
            return host.foundDead();
        }

        @Override
        public AdaptiveTimeout coordinatorTimeout() {
            return host.coordinatorTimeout();
        }
    }
}

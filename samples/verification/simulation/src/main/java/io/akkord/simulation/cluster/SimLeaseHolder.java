package io.akkord.simulation.cluster;

import io.akkord.core.lease.LeaseClient;
import io.akkord.core.lease.LeaseHolder;
import io.akkord.core.lease.LeaseTimes;
import io.akkord.core.liveness.AdaptiveTimeout;
import io.akkord.core.liveness.WorkerInfo;
import io.akkord.core.load.LoadByCoordinator;
import io.akkord.core.protocol.LeaseReply;
import io.akkord.core.protocol.Recipient;
import io.akkord.simulation.engine.SimProcess;
import io.akkord.simulation.engine.SimTimers;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

/** Hosts the production {@link LeaseClient} of a worker's actor system. */
final class SimLeaseHolder implements LeaseHolder, LeaseClient.Port {
    private static final Duration HEARTBEAT = Duration.ofMillis(500);

    /** A worker never gives its coordinator up, since the restart of its actor system is a fault of its own. */
    private static final Duration ORPHAN_AFTER = Duration.ofDays(1);

    final LeaseClient client;
    private final SimCluster cluster;
    private final SimWorker worker;
    private final LeaseTimes leases;
    private final SimTimers timers;
    private final long incarnation;
    private LoadByCoordinator load = LoadByCoordinator.NONE;
    private final AdaptiveTimeout timeout = new AdaptiveTimeout(ORPHAN_AFTER.toNanos());
    private final Set<Long> coordinatorUids = new HashSet<>();

    SimLeaseHolder(SimCluster cluster, SimWorker worker, LeaseTimes leases) {
        this.cluster = cluster;
        this.worker = worker;
        this.leases = leases;
        this.incarnation = worker.incarnation();
        this.timers = new SimTimers(
                cluster.time(), worker, worker::awakeNanos, !cluster.plan().isExact());
        WorkerInfo info = new WorkerInfo(
                worker.id(),
                0,
                incarnation,
                "node-of-" + worker.id(),
                worker.spec().labels(),
                worker.spec().slots(),
                worker.spec().resources(),
                cluster.plan().cluster().memoryBytes(),
                "path-" + worker.id(),
                "host-" + worker.id(),
                1);
        this.client = new LeaseClient(new LeaseClient.Settings(info, HEARTBEAT, ORPHAN_AFTER), this, timers, this);
        leases.askBy(client::confirm);
        if (worker.isLeaving()) {
            client.announceLeave();
        }
    }

    /** Registers with the coordinators that are new. */
    void findCoordinators() {
        for (SimCoordinator found : cluster.coordinators().values()) {
            if (!worker.isCutOff() && coordinatorUids.add(found.uid())) {
                client.addCoordinator(
                        found.address(),
                        found.uid(),
                        command -> carry(found, () -> found.registry().receive(command)));
                client.beat();
            }
        }
    }

    /** The actor system ends without giving its lease back. */
    void crash() {
        timers.stop();
    }

    private void carry(SimProcess to, Runnable delivery) {
        if (!worker.isCutOff()) {
            cluster.network().carry(to, delivery);
        }
    }

    @Override
    public Recipient<LeaseReply> self() {
        return reply -> carry(worker, () -> {
            if (worker.incarnation() == incarnation) {
                client.receive(reply);
            }
        });
    }

    @Override
    public long leaseNanos() {
        return worker.leaseNanos();
    }

    @Override
    public void registrationEnded(long registration) {
        leases.ended(registration);
    }

    @Override
    public void leaseConfirmed(long registration, long sentNanos, long leaseNanos) {
        if (leases.confirmed(registration, sentNanos, leaseNanos)) {
            worker.askFlush();
        }
    }

    @Override
    public boolean isLeaving() {
        return worker.isLeaving();
    }

    @Override
    public AdaptiveTimeout coordinatorTimeout() {
        return timeout;
    }

    void measured(LoadByCoordinator now) {
        load = now;
        client.loadChanged();
    }

    @Override
    public LoadByCoordinator load() {
        return load;
    }
}

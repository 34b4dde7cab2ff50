package io.akkord.simulation.cluster;

import io.akkord.core.lease.LeaseClient;
import io.akkord.core.lease.LeaseHolder;
import io.akkord.core.lease.LeaseTimes;
import io.akkord.core.liveness.AdaptiveTimeout;
import io.akkord.core.liveness.WorkerInfo;
import io.akkord.core.protocol.LeaseReply;
import io.akkord.core.protocol.Recipient;
import io.akkord.simulation.engine.SimProcess;
import io.akkord.simulation.engine.SimTimers;
import java.time.Duration;
import java.util.Set;

/** Hosts the production {@link LeaseClient} of a worker's actor system. */
final class SimLeaseHolder implements LeaseHolder, LeaseClient.Port {
    private static final Duration HEARTBEAT = Duration.ofMillis(500);

    /** A worker never gives its coordinator up, since the restart of its actor system is a fault of its own. */
    private static final Duration ORPHAN_AFTER = Duration.ofDays(1);

    final LeaseClient client;
    private final World world;
    private final SimWorker worker;
    private final LeaseTimes leases;
    private final SimTimers timers;
    private final long incarnation;
    private final AdaptiveTimeout timeout = new AdaptiveTimeout(ORPHAN_AFTER.toNanos());
    private long coordinatorUid;

    SimLeaseHolder(World world, SimWorker worker, LeaseTimes leases) {
        this.world = world;
        this.worker = worker;
        this.leases = leases;
        this.incarnation = worker.incarnation();
        this.timers = new SimTimers(
                world.time(), worker, worker::awakeNanos, !world.plan().isExact());
        WorkerInfo info = new WorkerInfo(
                worker.id(),
                0,
                incarnation,
                "node-of-" + worker.id(),
                Set.of("worker"),
                world.plan().cluster().slots(),
                SimWorker.RESOURCES,
                world.plan().cluster().memoryBytes(),
                "path-" + worker.id(),
                "host-" + worker.id(),
                1);
        this.client = new LeaseClient(new LeaseClient.Settings(info, HEARTBEAT, ORPHAN_AFTER), this, timers, this);
        leases.askBy(client::confirm);
        if (worker.isLeaving()) {
            client.announceLeave();
        }
    }

    /** Registers with the coordinator if that is new. */
    void findCoordinator() {
        SimCoordinator found = world.coordinator();
        if (found != null && found.uid() != coordinatorUid && !worker.isCutOff()) {
            coordinatorUid = found.uid();
            client.addCoordinator(
                    SimCoordinator.ADDRESS,
                    coordinatorUid,
                    command -> carry(found, () -> found.registry().receive(command)));
            client.beat();
        }
    }

    /** The actor system ends without giving its lease back. */
    void crash() {
        timers.stop();
    }

    private void carry(SimProcess to, Runnable delivery) {
        if (!worker.isCutOff()) {
            world.network().carry(to, delivery);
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
}

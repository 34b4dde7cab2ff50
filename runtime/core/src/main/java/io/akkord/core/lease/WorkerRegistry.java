package io.akkord.core.lease;

import io.akkord.core.admin.NodeReport;
import io.akkord.core.liveness.AdaptiveTimeout;
import io.akkord.core.liveness.LeaseTable;
import io.akkord.core.liveness.Roster;
import io.akkord.core.liveness.WorkerDeath;
import io.akkord.core.liveness.WorkerInfo;
import io.akkord.core.load.ClusterLoad;
import io.akkord.core.protocol.DirectoryCommand;
import io.akkord.core.protocol.LeaseReply;
import io.akkord.core.protocol.Recipient;
import io.akkord.core.time.Timers;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The workers that are registered with one coordinator. It grants and ends their leases, and stores nothing durably. */
public final class WorkerRegistry {
    private static final Duration TICK = Duration.ofMillis(250);

    /**
     * Identifies the coordinator.
     *
     * @param uid differs between coordinators that follow each other at one address
     * @param firstRegistration is larger than any number that an earlier coordinator gave
     */
    public record Settings(String address, long uid, Duration lease, long firstRegistration) {}

    /** The node that the registry runs on. */
    public interface Port extends LeaseLog {
        void publish(Roster roster);

        /** Whether the coordinator's own lease has lapsed. */
        default boolean isFenced() {
            return false;
        }

        /** Returns whether a sender gets no answers, because it is not in the cluster. */
        default boolean ignores(Recipient<LeaseReply> sender) {
            return false;
        }

        /** The worker is about to get a lease. */
        default void admit(DirectoryCommand.Register request) {}

        /** A worker that refuses connections is not merely slow. */
        default boolean isRefusedBy(WorkerInfo worker) {
            return false;
        }

        /** Returns what a worker was executing, if its process is known to have ended. */
        default Optional<WorkerDeath> deathOf(String workerId) {
            return Optional.empty();
        }

        /** Returns the deaths of workers that shared a process with an earlier coordinator. */
        default List<WorkerDeath> earlierDeaths() {
            return List.of();
        }

        default void leaseExpired(WorkerInfo worker) {}
    }

    private final Settings settings;
    private final Timers timers;
    private final Port port;
    private final ClusterLoad loads;
    private final LeaseTable leases;
    private final AdaptiveTimeout timeout;
    private final DeathRegister deaths;
    private final StuckRegister stuck = new StuckRegister();
    private final LeaveRequests leaveRequests = new LeaveRequests();
    private Timers.Timer nextTick = Timers.Timer.NONE;
    private long version;
    private long lastRegistration;
    private boolean isSleeping;

    /** While a timer's action runs, {@link Timers#nanos} should be the time when it fired, since later heartbeats may still be queued. */
    public WorkerRegistry(Settings settings, Timers timers, ClusterLoad loads, Port port) {
        this.loads = loads;
        this.settings = settings;
        this.timers = timers;
        this.port = port;
        this.leases = new LeaseTable(settings.lease().toNanos(), settings.firstRegistration());
        this.timeout = new AdaptiveTimeout(settings.lease().toNanos());
        this.deaths = new DeathRegister(port.earlierDeaths(), port::deathOf);
        scheduleTick();
    }

    /** Returns false for a local message, which is left to the caller. */
    public boolean receive(DirectoryCommand command) {
        switch (command) {
            case DirectoryCommand.Heartbeat beat -> heartbeat(beat, beat.replyTo());
            case DirectoryCommand.Register request -> register(request);
            case DirectoryCommand.Announce announce -> announce(announce);
            case DirectoryCommand.Stuck(var workerId, var registration, var bodies) ->
                publishIf(leases.isValid(workerId, registration) && stuck.told(workerId, bodies));
            case DirectoryCommand.Occupied(var workerId, var registration, var load) ->
                loads.reported(workerId, registration, load);
            case DirectoryCommand.AskToLeave(var node, var replyTo) ->
                replyTo.tell(leaveRequests.ask(node, leases.workers()));
            case DirectoryCommand.Leave(var workerId) -> leases.leave(workerId).ifPresent(this::left);
            case DirectoryCommand.FoundDead found -> publishIf(deaths.told(found.deaths()));
            case DirectoryCommand.Local _ -> {}
        }
        return !(command instanceof DirectoryCommand.Local);
    }

    /** A coordinator that may have been replaced keeps its workers, but lets them start no effect. */
    private LeaseReply confirmation(DirectoryCommand.Heartbeat beat) {
        return port.isFenced()
                ? new LeaseReply.Registered(settings.address(), beat.registration())
                : new LeaseReply.Alive(
                        settings.address(),
                        beat.registration(),
                        beat.sentNanos(),
                        settings.lease().toNanos());
    }

    /** Answers a heartbeat by the given way. */
    public void heartbeat(DirectoryCommand.Heartbeat beat, Recipient<LeaseReply> answer) {
        if (port.ignores(beat.replyTo())) {
            return;
        }
        boolean valid = leases.heartbeat(beat.workerId(), beat.registration(), timers.nanos());
        timeout.heard(beat.workerId(), timers.nanos());
        answer.tell(valid ? confirmation(beat) : new LeaseReply.Expired(settings.address()));
        if (valid && leaveRequests.isAsked(beat.workerId())) {
            beat.replyTo().tell(new LeaseReply.Leave(settings.address()));
        }
    }

    /** A worker that addresses an earlier coordinator must join the cluster again first, which may take longer than a lease. */
    private void register(DirectoryCommand.Register request) {
        if (request.coordinatorUid() == settings.uid() && !port.ignores(request.replyTo())) {
            port.admit(request);
            grant(request.worker(), request.replyTo());
        }
    }

    private void grant(WorkerInfo worker, Recipient<LeaseReply> replyTo) {
        long registration = leases.register(worker, timers.nanos()).registration();
        deaths.seen(worker.workerId());
        timeout.heard(worker.workerId(), timers.nanos());
        replyTo.tell(new LeaseReply.Registered(settings.address(), registration));
        if (registration > lastRegistration) {
            lastRegistration = registration;
            port.info("worker " + worker.node() + " registered, " + worker.slots() + " slots");
            publish();
        }
    }

    private void announce(DirectoryCommand.Announce announce) {
        if (leases.announce(announce.workerId(), announce.registration())) {
            port.info("worker " + announce.workerId() + " is about to leave");
            publish();
        }
    }

    private void left(WorkerInfo worker) {
        port.info("worker " + worker.node() + " left");
        forget(worker);
        publish();
        if (isSleeping) {
            scheduleTick();
        }
    }

    private void tick() {
        long now = timers.nanos();
        List<WorkerInfo> lost = leases.tick(now, worker -> isOwn(worker) || mayBeSlow(worker, now));
        lost.forEach(this::lost);
        publishIf(deaths.lookAgain() || !lost.isEmpty());
        scheduleTick();
    }

    /** Sleeps until a lease can end. */
    private void scheduleTick() {
        long nanos = deaths.hasToLookAgain() ? 0 : leases.nanosUntilNextEnd(timers.nanos());
        isSleeping = nanos > TICK.toNanos();
        nextTick.cancel();
        nextTick = timers.after(isSleeping ? Duration.ofNanos(nanos) : TICK, this::tick);
    }

    /** The worker of the coordinator's own node ends only together with it, so its silence means that it is busy. */
    private boolean isOwn(WorkerInfo worker) {
        return worker.node().equals(settings.address());
    }

    private boolean mayBeSlow(WorkerInfo worker, long now) {
        return leases.silentNanos(worker.workerId(), now) <= timeout.nanos(worker.workerId(), now)
                && !port.isRefusedBy(worker);
    }

    private void lost(WorkerInfo worker) {
        boolean died = forget(worker);
        port.leaseExpired(worker);
        port.warn("worker " + worker.node() + " is lost: no heartbeat" + (died ? ", and its process has ended" : ""));
    }

    /** Returns whether the worker's process is known to have ended. */
    private boolean forget(WorkerInfo worker) {
        stuck.gone(worker.workerId());
        leaveRequests.gone(worker.workerId());
        return deaths.gone(worker.workerId());
    }

    private void publishIf(boolean hasChanged) {
        if (hasChanged) {
            publish();
        }
    }

    private void publish() {
        version++;
        loads.follow(roster(), port::publish);
    }

    public Roster roster() {
        return new Roster(version, leases.workers(), leases.leaving(), deaths.all(), stuck.all());
    }

    public List<NodeReport.Lease> leases() {
        long now = timers.nanos();
        Set<String> leaving = leases.leaving();
        return leases.workers().stream()
                .map(worker -> new NodeReport.Lease(
                        worker,
                        leases.silentNanos(worker.workerId(), now) / 1_000_000,
                        leaving.contains(worker.workerId())))
                .toList();
    }
}

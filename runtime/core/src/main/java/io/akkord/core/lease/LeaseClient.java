package io.akkord.core.lease;

import io.akkord.core.liveness.AdaptiveTimeout;
import io.akkord.core.liveness.StuckBody;
import io.akkord.core.liveness.WorkerInfo;
import io.akkord.core.load.LoadReport;
import io.akkord.core.message.DurationText;
import io.akkord.core.protocol.DirectoryCommand;
import io.akkord.core.protocol.LeaseReply;
import io.akkord.core.protocol.Recipient;
import io.akkord.core.time.Timers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Keeps a worker registered with every coordinator. It sends heartbeats, registers again when a registration is void, and tells
 * the worker when no coordinator has answered for too long.
 */
public final class LeaseClient {
    /** A heartbeat that is sent this late shows that the process is overloaded. */
    private static final Duration STARVED = Duration.ofMillis(500);

    /** The report that a load has gone may be lost, so it is sent this often. */
    private static final int LOAD_REPETITIONS = 20;

    public record Settings(WorkerInfo worker, Duration heartbeat, Duration orphanAfter) {}

    /** The node that the client runs on. */
    public interface Port extends LeaseLog {
        /** Returns the address whose messages are passed to {@link LeaseClient#receive}. */
        Recipient<LeaseReply> self();

        /** Reads the clock of the worker's own lease. Unlike that of the timers, it continues while the process is frozen. */
        long leaseNanos();

        default void sendHeartbeat(
                Recipient<DirectoryCommand> directory, DirectoryCommand beat, boolean isAnswerMissing) {
            directory.tell(beat);
        }

        default boolean isRefusedBy(Recipient<DirectoryCommand> directory) {
            return false;
        }

        /** Learns with each heartbeat which coordinators have been silent for suspiciously long. */
        default void suspect(List<Recipient<DirectoryCommand>> silent) {}
    }

    private static final class Coordinator {
        final long uid;
        final String id;
        final Recipient<DirectoryCommand> directory;

        /** It is 0 while the worker is not registered. */
        long registration;

        long lastRegistration;
        long heardAt;
        boolean isAnswerMissing;
        LoadReport toldLoad = LoadReport.NONE;
        int loadRepetitions;

        Coordinator(String address, long uid, Recipient<DirectoryCommand> directory) {
            this.uid = uid;
            this.id = address + "#" + uid;
            this.directory = directory;
        }
    }

    private final Settings settings;
    private final String workerId;
    private final LeaseHolder holder;
    private final Timers timers;
    private final Port port;
    private final Map<String, Coordinator> coordinators = new TreeMap<>();
    private Timers.Timer nextBeat = Timers.Timer.NONE;
    private long lastAnswer;
    private long lastBeat;
    private boolean isOrphaned;
    private boolean isAnnouncing;
    private boolean hadStuckBodies;

    public LeaseClient(Settings settings, LeaseHolder holder, Timers timers, Port port) {
        this.settings = settings;
        this.workerId = settings.worker().workerId();
        this.holder = holder;
        this.timers = timers;
        this.port = port;
        this.lastAnswer = timers.nanos();
        this.lastBeat = port.leaseNanos();
    }

    /** Adds a coordinator, which replaces one with another uid at its address. The next {@link #beat} registers with it. */
    public void addCoordinator(String address, long uid, Recipient<DirectoryCommand> directory) {
        if (!knows(address, uid)) {
            forget(address);
            Coordinator coordinator = new Coordinator(address, uid, directory);
            coordinators.put(address, coordinator);
            heard(coordinator, timers.nanos());
        }
    }

    public void removeCoordinator(String address, long uid) {
        if (knows(address, uid)) {
            port.info("coordinator " + address + " is no longer a member of the cluster");
            forget(address);
        }
    }

    private boolean knows(String address, long uid) {
        Coordinator known = coordinators.get(address);
        return known != null && known.uid == uid;
    }

    private void forget(String address) {
        Coordinator gone = coordinators.remove(address);
        if (gone != null && gone.lastRegistration != 0) {
            holder.registrationEnded(gone.lastRegistration);
        }
    }

    /** Returns false if the message is not one of a coordinator. */
    public boolean receive(LeaseReply reply) {
        switch (reply) {
            case LeaseReply.Alive(var coordinator, var registration, var sentNanos, var leaseNanos) -> {
                holder.leaseConfirmed(registration, sentNanos, leaseNanos);
                answered(coordinator);
            }
            case LeaseReply.Registered registered -> {
                registered(registered.coordinator(), registered.registration());
                answered(registered.coordinator());
            }
            case LeaseReply.Expired expired -> expired(expired.coordinator());
            case LeaseReply.Leave _ -> holder.askedToLeave();
            case LeaseReply.Local _ -> {}
        }
        return !(reply instanceof LeaseReply.Local);
    }

    private void answered(String address) {
        lastAnswer = timers.nanos();
        Coordinator coordinator = coordinators.get(address);
        if (coordinator != null) {
            heard(coordinator, lastAnswer);
        }
    }

    private void heard(Coordinator coordinator, long now) {
        coordinator.heardAt = now;
        coordinator.isAnswerMissing = false;
        holder.coordinatorTimeout().heard(coordinator.id, now);
    }

    private void registered(String address, long registration) {
        Coordinator coordinator = coordinators.get(address);
        if (coordinator == null) {
            return;
        }
        coordinator.registration = registration;
        if (coordinator.lastRegistration != registration) {
            holder.registrationEnded(coordinator.lastRegistration);
            coordinator.lastRegistration = registration;
            port.info("registered with coordinator " + address);
            if (!holder.foundDead().isEmpty()) {
                coordinator.directory.tell(new DirectoryCommand.FoundDead(holder.foundDead()));
            }
        }
        if (coordinators.values().stream().allMatch(each -> each.registration != 0)) {
            holder.registered();
        }
    }

    /** This is no sign of life, because it may come from a new coordinator at the same address. */
    private void expired(String address) {
        Coordinator coordinator = coordinators.get(address);
        if (coordinator != null && coordinator.registration != 0) {
            port.warn("the registration with coordinator " + address + " has ended; registering again");
            coordinator.registration = 0;
            register(coordinator);
        }
    }

    private void register(Coordinator coordinator) {
        coordinator.directory.tell(new DirectoryCommand.Register(settings.worker(), coordinator.uid, port.self()));
    }

    /** Sends a heartbeat or a registration to every coordinator, now and then periodically. The first call starts the client. */
    public void beat() {
        nextBeat.cancel();
        nextBeat = timers.after(settings.heartbeat(), this::beat);
        long now = port.leaseNanos();
        if (now - lastBeat > settings.heartbeat().plus(STARVED).toNanos()) {
            holder.coordinatorTimeout().starved(timers.nanos());
        }
        lastBeat = now;
        List<StuckBody> stuck = holder.stuckBodies();
        hadStuckBodies |= !stuck.isEmpty();
        coordinators.values().forEach(coordinator -> renew(coordinator, stuck));
        checkCoordinators(timers.nanos());
    }

    private void renew(Coordinator coordinator, List<StuckBody> stuck) {
        if (coordinator.registration == 0) {
            register(coordinator);
            return;
        }
        sendHeartbeat(coordinator);
        reportLoad(coordinator, coordinator.loadRepetitions > 0);
        coordinator.isAnswerMissing = true;
        announce(coordinator);
        if (hadStuckBodies) {
            coordinator.directory.tell(new DirectoryCommand.Stuck(workerId, coordinator.registration, stuck));
        }
    }

    /** Tells the coordinators that are concerned that {@link LeaseHolder#load} has changed. */
    public void loadChanged() {
        coordinators.values().forEach(coordinator -> reportLoad(coordinator, false));
    }

    private void reportLoad(Coordinator to, boolean repeats) {
        LoadReport load = holder.load().reportTo(to.registration);
        if (to.registration != 0 && (repeats || !load.equals(to.toldLoad))) {
            to.toldLoad = load;
            to.loadRepetitions = load.equals(LoadReport.NONE) ? to.loadRepetitions - 1 : LOAD_REPETITIONS;
            port.sendHeartbeat(to.directory, new DirectoryCommand.Occupied(workerId, to.registration, load), false);
        }
    }

    /** Sends an extra heartbeat under this registration, because an effect waits for the answer. */
    public void confirm(long registration) {
        coordinators.values().stream()
                .filter(coordinator -> coordinator.registration == registration)
                .forEach(this::sendHeartbeat);
    }

    private void sendHeartbeat(Coordinator to) {
        port.sendHeartbeat(
                to.directory,
                new DirectoryCommand.Heartbeat(workerId, to.registration, port.leaseNanos(), port.self()),
                to.isAnswerMissing);
    }

    /** Tells the coordinators from now on that the worker is about to leave. */
    public void announceLeave() {
        isAnnouncing = true;
        coordinators.values().forEach(this::announce);
    }

    private void announce(Coordinator coordinator) {
        if (isAnnouncing && coordinator.registration != 0) {
            coordinator.directory.tell(new DirectoryCommand.Announce(workerId, coordinator.registration));
        }
    }

    /** A coordinator that refuses connections has ended, so it is given up after half the time and never counts as slow. */
    private void checkCoordinators(long now) {
        long suspectNanos = settings.orphanAfter().toNanos() / 2;
        List<Recipient<DirectoryCommand>> suspects = new ArrayList<>();
        long patience = coordinators.isEmpty() ? settings.orphanAfter().toNanos() : suspectNanos;
        for (Coordinator each : coordinators.values()) {
            if (now - each.heardAt > suspectNanos) {
                suspects.add(each.directory);
            }
            if (now - lastAnswer > suspectNanos && !port.isRefusedBy(each.directory)) {
                patience = Math.max(patience, patienceWith(each, now));
            }
        }
        port.suspect(suspects);
        if (!isOrphaned && now - lastAnswer > patience && !hasOwnCoordinator()) {
            port.warn("no coordinator has answered for " + DurationText.of(Duration.ofNanos(patience)));
            orphan();
        }
    }

    /** A coordinator on the worker's own node can only be busy, and a new actor system would interrupt it too. */
    private boolean hasOwnCoordinator() {
        return coordinators.containsKey(settings.worker().node());
    }

    /** A worker whose lease has ended may have been removed from the cluster, and then waiting does not help. */
    private long patienceWith(Coordinator coordinator, long now) {
        AdaptiveTimeout timeout = holder.coordinatorTimeout();
        boolean hasExpired = coordinator.registration == 0 && coordinator.lastRegistration != 0;
        return Math.max(timeout.nanos(coordinator.id, now), hasExpired ? 0 : timeout.leastNanos(now));
    }

    /** Tells the worker to join the cluster again, without ending its leases. */
    public void orphan() {
        if (!isOrphaned) {
            isOrphaned = true;
            holder.orphaned();
        }
    }

    /** Ends the heartbeats. Only a worker that stops for good gives its leases back. */
    public void stop() {
        nextBeat.cancel();
        if (!isOrphaned && holder.isLeaving()) {
            coordinators.values().forEach(each -> each.directory.tell(new DirectoryCommand.Leave(workerId)));
        }
    }
}

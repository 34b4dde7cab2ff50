package io.akkord.actors.membership;

import akka.actor.Address;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.cluster.ClusterEvent;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.cluster.UniqueAddress;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Subscribe;
import io.akkord.actors.connection.DirectConnections;
import io.akkord.actors.serialization.ActorRecipient;
import io.akkord.core.liveness.AdaptiveTimeout;
import io.akkord.core.liveness.StuckBody;
import io.akkord.core.liveness.WorkerDeath;
import io.akkord.core.liveness.WorkerInfo;
import io.akkord.core.message.DurationText;
import io.akkord.core.protocol.DirectoryCommand;
import io.akkord.core.protocol.LeaseReply;
import io.akkord.execution.clock.AwakeClock;
import io.akkord.execution.clock.SleeplessClock;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.slf4j.Logger;

/**
 * Keeps a worker registered with every coordinator: registers, beats, registers anew when the registration is void, and
 * calls for help when no coordinator has answered for too long. Runs on the control dispatcher, so that heartbeats
 * outlive a busy node.
 */
public final class LeaseKeeper extends AbstractBehavior<LeaseReply> {

    /** A heartbeat that is sent so much too late shows that this process is overloaded. */
    private static final Duration STARVED = Duration.ofMillis(500);

    /** From the node that is about to end this actor system: no more beats, so that the next one's count. */
    public record Stop() implements LeaseReply.Local {}

    /** From the node that is about to leave: tell every coordinator so. */
    public record Announce() implements LeaseReply.Local {}

    /** From the worker: a heartbeat under this registration at once, as something waits for its answer. */
    public record Ask(long registration) implements LeaseReply.Local {}

    private record Beat(Duration interval) implements LeaseReply.Local {}

    private record WorkerEnded() implements LeaseReply.Local {}

    private record MembersChanged(ClusterEvent.MemberEvent event) implements LeaseReply.Local {}

    /** One coordinator as this worker sees it. */
    private static final class Coordinator {
        /** Its node's life, not its address, which the next life may have too. */
        final UniqueAddress node;

        final String id;
        final ActorRef<DirectoryCommand> directory;
        /** 0 while there is none. */
        long registration;

        long lastRegistration;
        /** When it last answered, or became known. */
        long heardAt;
        /** Heartbeats that were sent since its last answer. */
        int unanswered;

        Coordinator(UniqueAddress node, ActorRef<DirectoryCommand> directory, long nowNanos) {
            this.node = node;
            this.id = node.toString();
            this.heardAt = nowNanos;
            this.directory = directory;
        }
    }

    /** The worker whose lease is kept, as its keeper sees it. */
    public interface Kept {

        /** This registration is void from now on, and so are the links under it; 0 for the time before the first one. */
        void registrationEnded(long registration);

        /** Every coordinator that is known has registered the worker; may be told again and again. */
        void registered();

        /** A heartbeat that was sent then, under this registration, has been answered: the lease lasts so long from then on. */
        void leaseConfirmed(long registration, long sentNanos, long leaseNanos);

        /** Called once, when no coordinator has answered for too long: the worker needs a new actor system. */
        void orphaned();

        /** Whether the worker is being stopped for good. */
        boolean isLeaving();

        /** Somebody wants the worker to leave; may be told again and again. */
        void askedToLeave();

        /** Bodies there that ignore their interrupt. */
        List<StuckBody> stuckBodies();

        /** What earlier workers on this machine were executing when their processes ended. */
        List<WorkerDeath> foundDead();

        /** How long coordinators may be silent. It outlives the actor system, so that a slow coordinator is not left again and again. */
        AdaptiveTimeout coordinatorTimeout();
    }

    private final WorkerInfo self;
    private final Duration orphanAfter;
    private final Kept kept;
    private final LongSupplier nanoTime;
    private final LongSupplier awakeTime;
    private final Logger log;
    private final DirectConnections connections;
    private final SilentCoordinators silent;
    private final TreeMap<String, Coordinator> coordinators = new TreeMap<>();
    private long lastAnswer;
    private long lastBeat;
    private boolean calledForHelp;
    private boolean announcing;
    private boolean hadStuckBodies;

    private LeaseKeeper(
            ActorContext<LeaseReply> context,
            WorkerInfo self,
            Duration orphanAfter,
            Kept kept,
            LongSupplier nanoTime,
            LongSupplier awakeTime) {
        super(context);
        this.self = self;
        this.orphanAfter = orphanAfter;
        this.kept = kept;
        this.nanoTime = nanoTime;
        this.awakeTime = awakeTime;
        this.lastAnswer = awakeTime.getAsLong();
        this.lastBeat = nanoTime.getAsLong();
        this.log = context.getLog();
        this.connections = DirectConnections.get(context.getSystem());
        this.silent = SilentCoordinators.get(context.getSystem());
        if (Addresses.isAlone(context.getSystem())) {
            add(Addresses.unique(context.getSystem()));
        } else {
            followMembers(context);
        }
    }

    private void followMembers(ActorContext<LeaseReply> context) {
        Cluster cluster = Cluster.get(context.getSystem());
        ActorRef<ClusterEvent.MemberEvent> adapter =
                context.messageAdapter(ClusterEvent.MemberEvent.class, MembersChanged::new);
        cluster.subscriptions().tell(Subscribe.create(adapter, ClusterEvent.MemberEvent.class));
        cluster.state().getMembers().forEach(this::addIfCoordinator);
    }

    /**
     * Keeps the lease of {@code self} for as long as its actor lives: a worker without one answers nobody, so its lease
     * must end and it needs a new actor system.
     */
    public static Behavior<LeaseReply> create(
            WorkerInfo self, ActorRef<?> worker, Duration heartbeat, Duration orphanAfter, Kept kept) {
        return Behaviors.setup(context -> {
            context.watchWith(worker, new WorkerEnded());
            return create(self, heartbeat, orphanAfter, kept, SleeplessClock::nanoTime, AwakeClock::nanoTime);
        });
    }

    /**
     * As above, with clocks of the caller's.
     *
     * @param nanoTime by which its own lease counts: it goes on while the process is frozen
     * @param awakeTime by which it judges the silence of coordinators
     */
    static Behavior<LeaseReply> create(
            WorkerInfo self,
            Duration heartbeat,
            Duration orphanAfter,
            Kept kept,
            LongSupplier nanoTime,
            LongSupplier awakeTime) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            timers.startTimerWithFixedDelay(new Beat(heartbeat), Duration.ZERO, heartbeat);
            return new LeaseKeeper(context, self, orphanAfter, kept, nanoTime, awakeTime);
        }));
    }

    @Override
    public Receive<LeaseReply> createReceive() {
        return newReceiveBuilder()
                .onMessage(LeaseReply.Alive.class, this::onAlive)
                .onMessage(LeaseReply.Registered.class, this::onRegistered)
                .onMessage(LeaseReply.Expired.class, this::onExpired)
                .onMessage(LeaseReply.Leave.class, leave -> onLeave())
                .onMessage(Beat.class, this::onBeat)
                .onMessage(Ask.class, this::onAsk)
                .onMessage(Announce.class, announce -> onAnnounce())
                .onMessage(Stop.class, stop -> Behaviors.stopped())
                .onMessage(MembersChanged.class, this::onMembers)
                .onMessage(WorkerEnded.class, ended -> onWorkerEnded())
                .onSignal(PostStop.class, stop -> onStop())
                .build();
    }

    private Behavior<LeaseReply> onAlive(LeaseReply.Alive alive) {
        kept.leaseConfirmed(alive.registration(), alive.sentNanos(), alive.leaseNanos());
        return answered(alive.coordinator());
    }

    private Behavior<LeaseReply> answered(String address) {
        lastAnswer = awakeTime.getAsLong();
        Coordinator coordinator = coordinators.get(address);
        if (coordinator != null) {
            coordinator.heardAt = lastAnswer;
            coordinator.unanswered = 0;
            kept.coordinatorTimeout().heard(coordinator.id, lastAnswer);
        }
        return this;
    }

    private Behavior<LeaseReply> onRegistered(LeaseReply.Registered registered) {
        Coordinator coordinator = coordinators.get(registered.coordinator());
        if (coordinator != null) {
            coordinator.registration = registered.registration();
            if (coordinator.lastRegistration != registered.registration()) {
                kept.registrationEnded(coordinator.lastRegistration);
                coordinator.lastRegistration = registered.registration();
                log.info("registered with coordinator {}", registered.coordinator());
                if (!kept.foundDead().isEmpty()) {
                    coordinator.directory.tell(new DirectoryCommand.FoundDead(kept.foundDead()));
                }
            }
            if (coordinators.values().stream().allMatch(each -> each.registration != 0)) {
                kept.registered();
            }
        }
        return answered(registered.coordinator());
    }

    /** This is no sign of life, because it may come from a new coordinator at the same address. */
    private Behavior<LeaseReply> onExpired(LeaseReply.Expired ended) {
        Coordinator coordinator = coordinators.get(ended.coordinator());
        if (coordinator != null && coordinator.registration != 0) {
            log.warn("the registration with coordinator {} has ended; registering again", ended.coordinator());
            coordinator.registration = 0;
            register(coordinator);
        }
        return this;
    }

    private Behavior<LeaseReply> onAnnounce() {
        announcing = true;
        coordinators.values().forEach(this::announce);
        return this;
    }

    private void announce(Coordinator coordinator) {
        if (announcing && coordinator.registration != 0) {
            coordinator.directory.tell(new DirectoryCommand.Announce(self.workerId(), coordinator.registration));
        }
    }

    private Behavior<LeaseReply> onLeave() {
        kept.askedToLeave();
        return this;
    }

    private Behavior<LeaseReply> onBeat(Beat due) {
        long now = nanoTime.getAsLong();
        if (now - lastBeat > due.interval().plus(STARVED).toNanos()) {
            kept.coordinatorTimeout().starved(awakeTime.getAsLong());
        }
        lastBeat = now;
        List<StuckBody> stuck = kept.stuckBodies();
        hadStuckBodies |= !stuck.isEmpty();
        coordinators.values().forEach(coordinator -> {
            if (coordinator.registration == 0) {
                register(coordinator);
            } else {
                beat(coordinator);
                coordinator.unanswered++;
                announce(coordinator);
                tellStuck(coordinator, stuck);
            }
        });
        checkCoordinators(awakeTime.getAsLong());
        return this;
    }

    /** A coordinator that refuses connections has ended, so it is given up after half the time, and never counts as slow. */
    private void checkCoordinators(long now) {
        long suspectNanos = orphanAfter.toNanos() / 2;
        Set<Address> suspects = new HashSet<>();
        long patience = coordinators.isEmpty() ? orphanAfter.toNanos() : suspectNanos;
        for (Coordinator each : coordinators.values()) {
            if (now - each.heardAt > suspectNanos) {
                suspects.add(each.node.address());
            }
            if (now - lastAnswer > suspectNanos && !connections.isRefusedBy(each.directory)) {
                patience = Math.max(patience, patienceWith(each, now));
            }
        }
        silent.set(suspects);
        if (!calledForHelp && now - lastAnswer > patience) {
            log.warn("no coordinator has answered for {}", DurationText.of(Duration.ofNanos(patience)));
            callForHelp();
        }
    }

    /** A worker whose lease has ended may have been removed from the cluster, and then waiting does not help. */
    private long patienceWith(Coordinator coordinator, long now) {
        AdaptiveTimeout timeout = kept.coordinatorTimeout();
        boolean hasExpired = coordinator.registration == 0 && coordinator.lastRegistration != 0;
        return Math.max(timeout.nanos(coordinator.id, now), hasExpired ? 0 : timeout.leastNanos(now));
    }

    /** A direct connection costs far less than Akka's remoting, but may be broken unnoticed, so both are used when an answer is missing. */
    private void beat(Coordinator coordinator) {
        DirectoryCommand beat = new DirectoryCommand.Heartbeat(
                self.workerId(),
                coordinator.registration,
                nanoTime.getAsLong(),
                ActorRecipient.of(getContext().getSelf()));
        connections.send(coordinator.directory, beat);
        if (coordinator.unanswered > 0 && connections.isConnectedTo(coordinator.directory)) {
            coordinator.directory.tell(beat);
        }
    }

    private Behavior<LeaseReply> onAsk(Ask ask) {
        coordinators.values().stream()
                .filter(coordinator -> coordinator.registration == ask.registration())
                .forEach(this::beat);
        return this;
    }

    private void tellStuck(Coordinator coordinator, List<StuckBody> stuck) {
        if (hadStuckBodies) {
            coordinator.directory.tell(new DirectoryCommand.Stuck(self.workerId(), coordinator.registration, stuck));
        }
    }

    private void callForHelp() {
        if (!calledForHelp) {
            calledForHelp = true;
            kept.orphaned();
        }
    }

    /** No word to the coordinators: this may be the end of the actor system, which does not end the lease. */
    private Behavior<LeaseReply> onWorkerEnded() {
        callForHelp();
        return Behaviors.stopped();
    }

    private void register(Coordinator coordinator) {
        coordinator.directory.tell(new DirectoryCommand.Register(
                self, coordinator.node.longUid(), ActorRecipient.of(getContext().getSelf())));
    }

    private Behavior<LeaseReply> onMembers(MembersChanged changed) {
        Member member = changed.event().member();
        if (!member.status().equals(MemberStatus.removed())) {
            addIfCoordinator(member);
        } else if (isKnown(member)) {
            log.info("coordinator {} is no longer a member of the cluster", Addresses.of(member.address()));
            forget(member);
        }
        return this;
    }

    private boolean isKnown(Member member) {
        Coordinator known = coordinators.get(Addresses.of(member.address()));
        return known != null && known.node.equals(member.uniqueAddress());
    }

    private void forget(Member member) {
        Coordinator gone = coordinators.remove(Addresses.of(member.address()));
        if (gone != null && gone.lastRegistration != 0) {
            kept.registrationEnded(gone.lastRegistration);
        }
    }

    private void addIfCoordinator(Member member) {
        if (member.getRoles().contains("coordinator")
                && !member.status().equals(MemberStatus.removed())
                && !isKnown(member)) {
            forget(member);
            add(member.uniqueAddress());
        }
    }

    private void add(UniqueAddress node) {
        ActorRef<DirectoryCommand> directory = ActorRefResolver.get(getContext().getSystem())
                .resolveActorRef(Addresses.path(node.address(), Addresses.DIRECTORY));
        Coordinator coordinator = new Coordinator(node, directory, awakeTime.getAsLong());
        coordinators.put(Addresses.of(node.address()), coordinator);
        kept.coordinatorTimeout().heard(coordinator.id, coordinator.heardAt);
    }

    /** A worker that stops gives its lease back; one that only starts its actor system anew keeps it. */
    private Behavior<LeaseReply> onStop() {
        if (calledForHelp || !kept.isLeaving()) {
            return this;
        }
        coordinators
                .values()
                .forEach(coordinator -> coordinator.directory.tell(new DirectoryCommand.Leave(self.workerId())));
        return this;
    }
}

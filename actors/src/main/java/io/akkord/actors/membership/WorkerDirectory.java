package io.akkord.actors.membership;

import akka.actor.Address;
import akka.actor.Cancellable;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.cluster.UniqueAddress;
import io.akkord.actors.connection.DirectConnections;
import io.akkord.actors.serialization.ActorRecipient;
import io.akkord.core.admin.NodeReport;
import io.akkord.core.liveness.AdaptiveTimeout;
import io.akkord.core.liveness.LeaseTable;
import io.akkord.core.liveness.Roster;
import io.akkord.core.liveness.WorkerInfo;
import io.akkord.core.protocol.DirectoryCommand;
import io.akkord.core.protocol.LeaseReply;
import io.akkord.execution.clock.AwakeClock;
import io.akkord.execution.executing.ExecutingFiles;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * The workers that are registered with this coordinator. Not persistent, and apart from the supervisors, which are deaf
 * while they persist. Runs on the control dispatcher.
 */
public final class WorkerDirectory extends AbstractBehavior<DirectoryCommand> {

    private static final Duration TICK = Duration.ofMillis(250);

    /** From a supervisor on this node: tell me the workers now and whenever they change. */
    public record Subscribe(ActorRef<Roster> subscriber) implements DirectoryCommand.Local {}

    /** From a supervisor on this node that stops. */
    public record Unsubscribe(ActorRef<Roster> subscriber) implements DirectoryCommand.Local {}

    /** From this node, for an operator. */
    public record GetLeases(ActorRef<List<NodeReport.Lease>> replyTo) implements DirectoryCommand.Local {}

    /** Leases are judged as of the time when this was sent, because later heartbeats may still wait in the mailbox. */
    private record Tick(long sentNanos) implements DirectoryCommand.Local {}

    /** A heartbeat that came on a direct connection, and is answered on one. */
    private record DirectHeartbeat(DirectoryCommand.Heartbeat beat) implements DirectoryCommand.Local {}

    private final LongSupplier nanoTime;
    private final LeaseTable leases;
    private final long leaseNanos;
    private final AdaptiveTimeout timeout;

    private final DirectConnections connections;
    private final String coordinator;
    private final long uid;
    private final DeathRegister deaths;
    private final StuckRegister stuck = new StuckRegister();
    private final LeaveRequests leaveRequests = new LeaveRequests();
    private final Set<ActorRef<Roster>> subscribers = new LinkedHashSet<>();
    private final Set<String> refused = new HashSet<>();
    private final LatestWorkers latest;
    private final NonMembers nonMembers;
    private long version;
    private long lastRegistration;
    private boolean isSleeping;
    private Cancellable nextTick = Cancellable.alreadyCancelled();

    private WorkerDirectory(
            ActorContext<DirectoryCommand> context,
            UniqueAddress coordinator,
            Duration lease,
            Predicate<Address> isMember,
            DeathRegister deaths,
            LatestWorkers latest,
            LongSupplier nanoTime) {
        super(context);
        this.latest = latest;
        this.nonMembers = new NonMembers(isMember);
        this.deaths = deaths;
        this.nanoTime = nanoTime;
        this.leaseNanos = lease.toNanos();
        this.leases = new LeaseTable(leaseNanos, System.currentTimeMillis() * 1000);
        this.coordinator = Addresses.of(coordinator.address());
        this.uid = coordinator.longUid();
        this.timeout = new AdaptiveTimeout(leaseNanos);

        this.connections = DirectConnections.get(context.getSystem());
        ActorRef<DirectoryCommand> self = context.getSelf();
        connections.receive(
                self,
                (frame, more) -> self.tell(
                        frame instanceof DirectoryCommand.Heartbeat beat ? new DirectHeartbeat(beat) : frame));
        scheduleTick();
    }

    /**
     * The behavior.
     *
     * @param executing what the workers of this machine note
     * @param latest is kept up to date
     */
    public static Behavior<DirectoryCommand> create(Duration lease, ExecutingFiles executing, LatestWorkers latest) {
        return Behaviors.setup(context -> create(
                Addresses.unique(context.getSystem()),
                lease,
                Addresses.members(context.getSystem()),
                executing,
                latest,
                AwakeClock::nanoTime));
    }

    /** The behavior for this coordinator. */
    static Behavior<DirectoryCommand> create(
            UniqueAddress coordinator,
            Duration lease,
            Predicate<Address> isMember,
            ExecutingFiles executing,
            LatestWorkers latest,
            LongSupplier nanoTime) {
        return Behaviors.setup(context -> new WorkerDirectory(
                context, coordinator, lease, isMember, new DeathRegister(executing), latest, nanoTime));
    }

    @Override
    public Receive<DirectoryCommand> createReceive() {
        return newReceiveBuilder()
                .onMessage(DirectoryCommand.Heartbeat.class, beat -> onHeartbeat(beat, beat.replyTo()::tell))
                .onMessage(
                        DirectHeartbeat.class,
                        direct -> onHeartbeat(
                                direct.beat(),
                                reply -> connections.send(direct.beat().replyTo(), reply)))
                .onMessage(DirectoryCommand.Register.class, this::onRegister)
                .onMessage(DirectoryCommand.Announce.class, this::onAnnounce)
                .onMessage(DirectoryCommand.Stuck.class, this::onStuck)
                .onMessage(DirectoryCommand.AskToLeave.class, this::onAskToLeave)
                .onMessage(DirectoryCommand.Leave.class, this::onLeave)
                .onMessage(DirectoryCommand.FoundDead.class, this::onFoundDead)
                .onMessage(Subscribe.class, this::onSubscribe)
                .onMessage(Unsubscribe.class, this::onUnsubscribe)
                .onMessage(GetLeases.class, this::onGetLeases)
                .onMessage(Tick.class, tick -> onTick(tick.sentNanos()))
                .build();
    }

    private Behavior<DirectoryCommand> onHeartbeat(DirectoryCommand.Heartbeat beat, Consumer<LeaseReply> answer) {
        if (nonMembers.ignores(ActorRecipient.refOf(beat.replyTo()), nanoTime.getAsLong())) {
            return this;
        }
        boolean valid = leases.heartbeat(beat.workerId(), beat.registration(), nanoTime.getAsLong());
        timeout.heard(beat.workerId(), nanoTime.getAsLong());
        answer.accept(
                valid
                        ? new LeaseReply.Alive(coordinator, beat.registration(), beat.sentNanos(), leaseNanos)
                        : new LeaseReply.Expired(coordinator));
        if (valid && leaveRequests.isAsked(beat.workerId())) {
            beat.replyTo().tell(new LeaseReply.Leave(coordinator));
        }
        return this;
    }

    /**
     * A worker whose cluster ended with an earlier coordinator at this address will start a new actor system. Whoever
     * took it in before would give it up again if that takes longer than a lease.
     */
    private Behavior<DirectoryCommand> onRegister(DirectoryCommand.Register register) {
        if (register.coordinatorUid() != uid
                || nonMembers.ignores(ActorRecipient.refOf(register.replyTo()), nanoTime.getAsLong())) {
            return this;
        }
        WorkerInfo worker = register.worker();
        if (!ClusterVersions.get(getContext().getSystem()).admits(worker)) {
            if (refused.add(worker.workerId())) {
                getContext()
                        .getLog()
                        .warn(
                                "worker {} is refused: the cluster's version is too new for its release; upgrade it",
                                worker.node());
            }
            return this;
        }
        WorkerInfo registered =
                leases.register(worker.withoutRoles(VersionDiscovery::isAnnouncement), nanoTime.getAsLong());
        deaths.seen(registered.workerId());
        timeout.heard(worker.workerId(), nanoTime.getAsLong());
        connections.keepOpen(ActorRecipient.refOf(register.replyTo()), worker.transferHost(), worker.transferPort());
        register.replyTo().tell(new LeaseReply.Registered(coordinator, registered.registration()));
        if (registered.registration() > lastRegistration) {
            lastRegistration = registered.registration();
            getContext().getLog().info("worker {} registered, {} slots", registered.node(), registered.slots());
            publish();
        }
        return this;
    }

    private Behavior<DirectoryCommand> onAnnounce(DirectoryCommand.Announce announce) {
        if (leases.announce(announce.workerId(), announce.registration())) {
            getContext().getLog().info("worker {} is about to leave", announce.workerId());
            publish();
        }
        return this;
    }

    private Behavior<DirectoryCommand> onStuck(DirectoryCommand.Stuck report) {
        if (leases.isValid(report.workerId(), report.registration())
                && stuck.told(report.workerId(), report.bodies())) {
            publish();
        }
        return this;
    }

    private Behavior<DirectoryCommand> onAskToLeave(DirectoryCommand.AskToLeave ask) {
        ask.replyTo().tell(leaveRequests.ask(ask.node(), leases.workers()));
        return this;
    }

    private Behavior<DirectoryCommand> onLeave(DirectoryCommand.Leave leave) {
        leases.leave(leave.workerId()).ifPresent(worker -> {
            getContext().getLog().info("worker {} left", worker.node());
            gone(worker);
            publish();
            if (isSleeping) {
                scheduleTick();
            }
        });
        return this;
    }

    private Behavior<DirectoryCommand> onFoundDead(DirectoryCommand.FoundDead found) {
        if (deaths.told(found.deaths())) {
            publish();
        }
        return this;
    }

    private Behavior<DirectoryCommand> onSubscribe(Subscribe subscribe) {
        if (subscribers.add(subscribe.subscriber())) {
            getContext().watchWith(subscribe.subscriber(), new Unsubscribe(subscribe.subscriber()));
        }
        subscribe.subscriber().tell(all());
        return this;
    }

    private Behavior<DirectoryCommand> onUnsubscribe(Unsubscribe unsubscribe) {
        if (subscribers.remove(unsubscribe.subscriber())) {
            getContext().unwatch(unsubscribe.subscriber());
        }
        return this;
    }

    private Behavior<DirectoryCommand> onGetLeases(GetLeases get) {
        long now = nanoTime.getAsLong();
        Set<String> leaving = leases.leaving();
        get.replyTo()
                .tell(leases.workers().stream()
                        .map(worker -> new NodeReport.Lease(
                                worker,
                                TimeUnit.NANOSECONDS.toMillis(leases.silentNanos(worker.workerId(), now)),
                                leaving.contains(worker.workerId())))
                        .toList());
        return this;
    }

    private Behavior<DirectoryCommand> onTick(long now) {
        List<WorkerInfo> lost = leases.tick(now, worker -> mayBeSlow(worker, now));
        lost.forEach(this::noteLost);
        if (deaths.lookAgain() || !lost.isEmpty()) {
            publish();
        }
        scheduleTick();
        return this;
    }

    /** Sleeps until a lease can end. */
    private void scheduleTick() {
        long nanos = deaths.hasToLookAgain() ? 0 : leases.nanosUntilNextEnd(nanoTime.getAsLong());
        isSleeping = nanos > TICK.toNanos();
        ActorRef<DirectoryCommand> self = getContext().getSelf();
        nextTick.cancel();
        nextTick = getContext()
                .getSystem()
                .scheduler()
                .scheduleOnce(
                        isSleeping ? Duration.ofNanos(nanos) : TICK,
                        () -> self.tell(new Tick(nanoTime.getAsLong())),
                        getContext().getExecutionContext());
    }

    private boolean mayBeSlow(WorkerInfo worker, long now) {
        return leases.silentNanos(worker.workerId(), now) <= timeout.nanos(worker.workerId(), now)
                && !connections.isRefusedBy(actorOf(worker));
    }

    private ActorRef<?> actorOf(WorkerInfo worker) {
        return ActorRefResolver.get(getContext().getSystem()).resolveActorRef(worker.path());
    }

    private void noteLost(WorkerInfo worker) {
        boolean died = gone(worker);
        latest.countLost();
        getContext()
                .getLog()
                .warn("worker {} is lost: no heartbeat{}", worker.node(), died ? ", and its process has ended" : "");
    }

    /** Forgets what is known of a worker; whether its process is known to have ended. */
    private boolean gone(WorkerInfo worker) {
        stuck.gone(worker.workerId());
        leaveRequests.gone(worker.workerId());
        return deaths.gone(worker.workerId());
    }

    private Roster all() {
        return new Roster(version, leases.workers(), leases.leaving(), deaths.all(), stuck.all());
    }

    private void publish() {
        version++;
        Roster now = all();
        latest.set(now);
        Consumer<ActorRef<Roster>> tell = subscriber -> subscriber.tell(now);
        subscribers.forEach(tell);
    }
}

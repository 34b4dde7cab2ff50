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
import io.akkord.core.lease.WorkerRegistry;
import io.akkord.core.liveness.Roster;
import io.akkord.core.liveness.WorkerDeath;
import io.akkord.core.liveness.WorkerInfo;
import io.akkord.core.protocol.DirectoryCommand;
import io.akkord.core.protocol.LeaseReply;
import io.akkord.core.protocol.Recipient;
import io.akkord.core.time.Timers;
import io.akkord.execution.clock.AwakeClock;
import io.akkord.execution.executing.ExecutingFiles;
import io.akkord.persistence.store.LeaseFence;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The actor of a coordinator's {@link WorkerRegistry}. It runs on the control dispatcher and apart from the supervisors, which
 * receive nothing while they persist.
 */
public final class WorkerDirectory extends AbstractBehavior<DirectoryCommand> {

    /** What this actor tells itself, or hears from its own node. */
    public sealed interface Own extends DirectoryCommand.Local {}

    /** From a supervisor on this node: tell me the workers now and whenever they change. */
    public record Subscribe(ActorRef<Roster> subscriber) implements Own {}

    /** From a supervisor on this node that stops. */
    public record Unsubscribe(ActorRef<Roster> subscriber) implements Own {}

    /** From this node, for an operator. */
    public record GetLeases(ActorRef<List<NodeReport.Lease>> replyTo) implements Own {}

    /** Leases are judged as of the time when this was sent, because later heartbeats may still wait in the mailbox. */
    private record Tick(long sentNanos, Runnable action) implements Own {}

    /** A heartbeat that came on a direct connection, and is answered on one. */
    private record DirectHeartbeat(DirectoryCommand.Heartbeat beat) implements Own {}

    private static final int MOST_NOTIFIED_PAIRS = 10_000;

    private final LongSupplier nanoTime;
    private final DirectConnections connections;
    private final Set<ActorRef<Roster>> subscribers = new LinkedHashSet<>();
    private final WorkerRegistry registry;
    private @Nullable Tick currentTick;

    private WorkerDirectory(
            ActorContext<DirectoryCommand> context,
            UniqueAddress coordinator,
            Duration lease,
            Predicate<Address> isMember,
            ExecutingFiles executing,
            LatestWorkers latest,
            LongSupplier nanoTime) {
        super(context);
        this.nanoTime = nanoTime;
        this.connections = DirectConnections.get(context.getSystem());
        this.registry = new WorkerRegistry(
                new WorkerRegistry.Settings(
                        Addresses.of(coordinator.address()),
                        coordinator.longUid(),
                        lease,
                        System.currentTimeMillis() * 1000),
                new TickTimers(),
                latest.loads(),
                new NodePort(new NonMembers(isMember), executing, latest));
        ActorRef<DirectoryCommand> self = context.getSelf();
        connections.receive(
                self,
                (frame, more) -> self.tell(
                        frame instanceof DirectoryCommand.Heartbeat beat ? new DirectHeartbeat(beat) : frame));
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
        return Behaviors.setup(
                context -> new WorkerDirectory(context, coordinator, lease, isMember, executing, latest, nanoTime));
    }

    @Override
    public Receive<DirectoryCommand> createReceive() {
        return newReceiveBuilder()
                .onMessage(Own.class, this::onOwn)
                .onAnyMessage(command -> registry.receive(command) ? this : Behaviors.unhandled())
                .build();
    }

    private Behavior<DirectoryCommand> onOwn(Own message) {
        return switch (message) {
            case DirectHeartbeat direct -> onHeartbeat(direct.beat());
            case Subscribe subscribe -> onSubscribe(subscribe);
            case Unsubscribe unsubscribe -> onUnsubscribe(unsubscribe);
            case GetLeases leases -> onGetLeases(leases);
            case Tick tick -> onTick(tick);
        };
    }

    private Behavior<DirectoryCommand> onHeartbeat(DirectoryCommand.Heartbeat beat) {
        registry.heartbeat(beat, reply -> connections.send(beat.replyTo(), reply));
        return this;
    }

    private Behavior<DirectoryCommand> onSubscribe(Subscribe subscribe) {
        if (subscribers.add(subscribe.subscriber())) {
            getContext().watchWith(subscribe.subscriber(), new Unsubscribe(subscribe.subscriber()));
        }
        subscribe.subscriber().tell(registry.roster());
        return this;
    }

    private Behavior<DirectoryCommand> onUnsubscribe(Unsubscribe unsubscribe) {
        if (subscribers.remove(unsubscribe.subscriber())) {
            getContext().unwatch(unsubscribe.subscriber());
        }
        return this;
    }

    private Behavior<DirectoryCommand> onGetLeases(GetLeases get) {
        get.replyTo().tell(registry.leases());
        return this;
    }

    private Behavior<DirectoryCommand> onTick(Tick tick) {
        currentTick = tick;
        tick.action().run();
        currentTick = null;
        return this;
    }

    private final class TickTimers implements Timers {
        private final ActorRef<DirectoryCommand> self = getContext().getSelf();

        @Override
        public long wallMillis() {
            return System.currentTimeMillis();
        }

        @Override
        public long nanos() {
            return currentTick == null ? nanoTime.getAsLong() : currentTick.sentNanos();
        }

        @Override
        public void execute(Runnable action) {
            self.tell(new Tick(nanoTime.getAsLong(), action));
        }

        @Override
        public Timer after(Duration delay, Runnable action) {
            Cancellable scheduled = getContext()
                    .getSystem()
                    .scheduler()
                    .scheduleOnce(delay, () -> execute(action), getContext().getExecutionContext());
            return scheduled::cancel;
        }
    }

    private final class NodePort implements WorkerRegistry.Port {
        private final NonMembers nonMembers;
        private final ExecutingFiles executing;
        private final LatestWorkers latest;

        NodePort(NonMembers nonMembers, ExecutingFiles executing, LatestWorkers latest) {
            this.nonMembers = nonMembers;
            this.executing = executing;
            this.latest = latest;
        }

        @Override
        public void publish(Roster roster) {
            latest.set(roster);
            // Otherwise the supervisors see the change at their next tick, together with the many others of a large
            // start.
            if ((long) subscribers.size() * roster.workers().size() <= MOST_NOTIFIED_PAIRS) {
                subscribers.forEach(subscriber -> subscriber.tell(roster));
            }
        }

        @Override
        public boolean isFenced() {
            return !LeaseFence.of(getContext().getSystem()).isOpen();
        }

        @Override
        public boolean ignores(Recipient<LeaseReply> sender) {
            return nonMembers.ignores(ActorRecipient.refOf(sender), nanoTime.getAsLong());
        }

        @Override
        public void admit(DirectoryCommand.Register request) {
            WorkerInfo worker = request.worker();
            connections.keepOpen(ActorRecipient.refOf(request.replyTo()), worker.transferHost(), worker.transferPort());
        }

        @Override
        public boolean isRefusedBy(WorkerInfo worker) {
            return connections.isRefusedBy(
                    ActorRefResolver.get(getContext().getSystem()).resolveActorRef(worker.path()));
        }

        @Override
        public Optional<WorkerDeath> deathOf(String workerId) {
            return executing.deathOf(workerId);
        }

        @Override
        public List<WorkerDeath> earlierDeaths() {
            return executing.sharedWithCoordinators();
        }

        @Override
        public void leaseExpired(WorkerInfo worker) {
            latest.countLost();
        }

        @Override
        public void info(String message) {
            getContext().getLog().info(message);
        }

        @Override
        public void warn(String message) {
            getContext().getLog().warn(message);
        }
    }
}

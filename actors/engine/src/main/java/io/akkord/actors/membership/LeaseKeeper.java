package io.akkord.actors.membership;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.ActorSystem;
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
import io.akkord.core.lease.LeaseClient;
import io.akkord.core.lease.LeaseHolder;
import io.akkord.core.liveness.WorkerInfo;
import io.akkord.core.protocol.DirectoryCommand;
import io.akkord.core.protocol.LeaseReply;
import io.akkord.core.protocol.Recipient;
import io.akkord.core.time.Timers;
import io.akkord.execution.clock.AwakeClock;
import io.akkord.execution.clock.SleeplessClock;
import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/** The actor of a worker's {@link LeaseClient}. It runs on the control dispatcher, so that heartbeats continue on a busy node. */
public final class LeaseKeeper extends AbstractBehavior<LeaseReply> {
    /** What this actor tells itself, or hears from its own node. */
    public sealed interface Own extends LeaseReply.Local {}

    /** Ends the heartbeats, because the node is about to end this actor system. */
    public record Stop() implements Own {}

    /** Tells every coordinator that the node is about to leave. */
    public record Announce() implements Own {}

    /** Asks for a heartbeat under this registration at once. */
    public record Ask(long registration) implements Own {}

    /** The worker has measured another load. */
    public record LoadChanged() implements Own {}

    private record Due(Runnable action) implements Own {}

    private record WorkerEnded() implements Own {}

    private record MembersChanged(ClusterEvent.MemberEvent event) implements Own {}

    private final LeaseClient client;

    private LeaseKeeper(
            ActorContext<LeaseReply> context,
            LeaseClient.Settings settings,
            LeaseHolder holder,
            Timers timers,
            LongSupplier leaseTime) {
        super(context);
        this.client = new LeaseClient(settings, holder, timers, new NodePort(leaseTime));
        if (Addresses.isAlone(context.getSystem())) {
            add(Addresses.unique(context.getSystem()));
        } else {
            followMembers(context);
        }
        timers.after(Duration.ZERO, client::beat);
    }

    /** Keeps the leases for as long as the worker's actor lives. Without that actor, the worker needs a new actor system. */
    public static Behavior<LeaseReply> create(
            WorkerInfo self, ActorRef<?> worker, Duration heartbeat, Duration orphanAfter, LeaseHolder holder) {
        return Behaviors.setup(context -> {
            context.watchWith(worker, new WorkerEnded());
            return create(self, heartbeat, orphanAfter, holder, SleeplessClock::nanoTime, AwakeClock::nanoTime);
        });
    }

    static Behavior<LeaseReply> create(
            WorkerInfo self,
            Duration heartbeat,
            Duration orphanAfter,
            LeaseHolder holder,
            LongSupplier leaseTime,
            LongSupplier awakeTime) {
        LeaseClient.Settings settings = new LeaseClient.Settings(self, heartbeat, orphanAfter);
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> new LeaseKeeper(
                context,
                settings,
                holder,
                new ActorTimers<>(context.getSelf(), timers, Due::new, awakeTime),
                leaseTime)));
    }

    @Override
    public Receive<LeaseReply> createReceive() {
        return newReceiveBuilder()
                .onMessage(Own.class, this::onOwn)
                .onAnyMessage(reply -> client.receive(reply) ? this : Behaviors.unhandled())
                .onSignal(PostStop.class, stop -> run(client::stop))
                .build();
    }

    private Behavior<LeaseReply> onOwn(Own message) {
        return switch (message) {
            case Due(var action) -> run(action);
            case Ask(var registration) -> run(() -> client.confirm(registration));
            case LoadChanged _ -> run(client::loadChanged);
            case Announce _ -> run(client::announceLeave);
            case Stop _ -> Behaviors.stopped();
            case MembersChanged(var event) -> run(() -> update(event.member()));
            case WorkerEnded _ -> {
                client.orphan();
                yield Behaviors.stopped();
            }
        };
    }

    private Behavior<LeaseReply> run(Runnable action) {
        action.run();
        return this;
    }

    private void followMembers(ActorContext<LeaseReply> context) {
        Cluster cluster = Cluster.get(context.getSystem());
        ActorRef<ClusterEvent.MemberEvent> adapter =
                context.messageAdapter(ClusterEvent.MemberEvent.class, MembersChanged::new);
        cluster.subscriptions().tell(Subscribe.create(adapter, ClusterEvent.MemberEvent.class));
        cluster.state().getMembers().forEach(this::update);
    }

    private void update(Member member) {
        if (member.status().equals(MemberStatus.removed())) {
            client.removeCoordinator(
                    Addresses.of(member.address()), member.uniqueAddress().longUid());
        } else if (member.hasRole("coordinator")) {
            add(member.uniqueAddress());
        }
    }

    private void add(UniqueAddress node) {
        ActorRef<DirectoryCommand> directory = ActorRefResolver.get(getContext().getSystem())
                .resolveActorRef(Addresses.path(node.address(), Addresses.DIRECTORY));
        client.addCoordinator(Addresses.of(node.address()), node.longUid(), ActorRecipient.of(directory));
    }

    private final class NodePort implements LeaseClient.Port {
        private final ActorSystem<?> system = getContext().getSystem();
        private final DirectConnections connections = DirectConnections.get(system);
        private final LongSupplier leaseTime;

        NodePort(LongSupplier leaseTime) {
            this.leaseTime = leaseTime;
        }

        @Override
        public Recipient<LeaseReply> self() {
            return ActorRecipient.of(getContext().getSelf());
        }

        @Override
        public long leaseNanos() {
            return leaseTime.getAsLong();
        }

        /** A direct connection costs far less than Akka's remoting but may break unnoticed, so both are used when an answer is missing. */
        @Override
        public void sendHeartbeat(
                Recipient<DirectoryCommand> directory, DirectoryCommand beat, boolean isAnswerMissing) {
            connections.send(directory, beat);
            if (isAnswerMissing && connections.isConnectedTo(ActorRecipient.refOf(directory))) {
                directory.tell(beat);
            }
        }

        @Override
        public boolean isRefusedBy(Recipient<DirectoryCommand> directory) {
            return connections.isRefusedBy(ActorRecipient.refOf(directory));
        }

        @Override
        public void suspect(List<Recipient<DirectoryCommand>> silent) {
            SilentCoordinators.get(system)
                    .set(silent.stream()
                            .map(each -> each.isLocal()
                                    ? system.address()
                                    : ActorRecipient.refOf(each).path().address())
                            .collect(Collectors.toSet()));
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

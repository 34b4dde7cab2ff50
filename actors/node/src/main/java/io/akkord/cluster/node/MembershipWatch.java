package io.akkord.cluster.node;

import akka.actor.Address;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.eventstream.EventStream;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.Cluster;
import akka.cluster.ClusterHeartbeatReceiver;
import akka.cluster.ClusterHeartbeatSender;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.remote.artery.ThisActorSystemQuarantinedEvent;
import io.akkord.actors.membership.EagerGossip;
import io.akkord.actors.membership.Members;
import io.akkord.cluster.settings.HostPort;
import io.akkord.cluster.settings.Role;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * What a node needs to know of its membership.
 *
 * @param up completes when this node is a member. One that is weakly up counts, and of workers and clients one that joins: a
 *     dead member, until it is removed, keeps every newcomer in that state, and a newcomer can work in it.
 * @param cutOff completes when every coordinator is unreachable, or gone, or when another coordinator has put this one out. The
 *     split brain resolver would come to the same a few seconds later; until then a coordinator that was started again could
 *     answer a member that it does not know.
 */
record MembershipWatch(CompletableFuture<Void> up, CompletableFuture<Void> cutOff) {

    private static final Duration WHILE_JOINING = Duration.ofMillis(100);
    private static final Duration AS_CLIENT = Duration.ofMillis(500);
    /** A worker notices the loss of its coordinators by its leases, and a coordinator by the vote. */
    private static final Duration AS_OTHER_MEMBER = Duration.ofSeconds(5);

    /** Of a node that is in no cluster. With a shared journal, it is up once it has its lease. */
    static MembershipWatch alone(boolean needsLease) {
        return new MembershipWatch(
                needsLease ? new CompletableFuture<>() : CompletableFuture.completedFuture(null),
                new CompletableFuture<>());
    }

    static MembershipWatch start(ActorSystem<?> system) {
        MembershipWatch watch = new MembershipWatch(new CompletableFuture<>(), new CompletableFuture<>());
        EagerGossip.start(system);
        ActorSystems.watchTermination(system);
        system.systemActorOf(watch.behavior(), "akkord-membership", Props.empty());
        return watch;
    }

    /** Looks again and again: the state that can be read lags behind the events that tell of it. */
    private Behavior<Object> behavior() {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            Cluster cluster = ActorSystems.cluster(context.getSystem());
            timers.startSingleTimer("look", WHILE_JOINING);
            context.getSystem()
                    .eventStream()
                    .tell(new EventStream.Subscribe<>(
                            ThisActorSystemQuarantinedEvent.class,
                            context.getSelf().narrow()));
            return Behaviors.receive(Object.class)
                    .onMessage(ThisActorSystemQuarantinedEvent.class, event -> {
                        putOut(cluster, event.remoteAddress().address());
                        return Behaviors.same();
                    })
                    .onMessage(ClusterHeartbeatSender.HeartbeatRsp.class, answer -> {
                        if (coordinators(cluster)
                                .anyMatch(each -> each.uniqueAddress().equals(answer.from()))) {
                            cluster.crossDcFailureDetector()
                                    .heartbeat(answer.from().address());
                        }
                        return Behaviors.same();
                    })
                    .onAnyMessage(look -> {
                        probe(cluster, Adapter.toClassic(context.getSelf()));
                        look(cluster);
                        timers.startSingleTimer("look", up.isDone() ? pauseOf(cluster.selfMember()) : WHILE_JOINING);
                        return Behaviors.same();
                    })
                    .build();
        }));
    }

    private static Duration pauseOf(Member self) {
        return isOnlyClient(self) ? AS_CLIENT : AS_OTHER_MEMBER;
    }

    private static boolean isOnlyClient(Member self) {
        return !isCoordinator(self) && !self.hasRole(Role.WORKER.word());
    }

    /** Akka sends a client's heartbeats only once it is fully up, which takes a while in a large cluster. */
    private static void probe(Cluster cluster, akka.actor.ActorRef replyTo) {
        Member self = cluster.selfMember();
        if (isOnlyClient(self) && !self.status().equals(MemberStatus.up())) {
            coordinators(cluster)
                    .filter(each -> !each.dataCenter().equals(self.dataCenter()))
                    .forEach(each -> {
                        if (!cluster.crossDcFailureDetector().isMonitoring(each.address())) {
                            cluster.crossDcFailureDetector().heartbeat(each.address());
                        }
                        cluster.system()
                                .actorSelection(ClusterHeartbeatReceiver.path(each.address()))
                                .tell(
                                        new ClusterHeartbeatSender.Heartbeat(self.address(), 0, System.nanoTime()),
                                        replyTo);
                    });
        }
    }

    /** A node hears nothing any more from whoever says this. Of a worker that is no reason to end. */
    private void putOut(Cluster cluster, Address by) {
        if (isCoordinator(cluster.selfMember())
                && coordinators(cluster).anyMatch(other -> other.address().equals(by))) {
            cutOff.complete(null);
        }
    }

    private void look(Cluster cluster) {
        // Not in the look that finds the node up: the other members may not be in the state yet.
        if (up.isDone() && coordinators(cluster).noneMatch(each -> Members.isHeard(cluster, each))) {
            cutOff.complete(null);
        }
        if (isUp(cluster.selfMember())) {
            up.complete(null);
        }
    }

    /** Those that a member knows and reaches, without itself. */
    static List<HostPort> otherCoordinators(ActorSystem<?> system) {
        Cluster cluster = ActorSystems.cluster(system);
        return coordinators(cluster)
                .filter(each -> Members.isHeard(cluster, each))
                .map(Member::address)
                .filter(address -> !address.equals(cluster.selfAddress()))
                .map(ActorSystems::address)
                .toList();
    }

    private static Stream<Member> coordinators(Cluster cluster) {
        return StreamSupport.stream(cluster.state().getMembers().spliterator(), false)
                .filter(MembershipWatch::isCoordinator);
    }

    private static boolean isCoordinator(Member member) {
        return member.hasRole(Role.COORDINATOR.word());
    }

    private static boolean isUp(Member self) {
        return self.status().equals(MemberStatus.up())
                || self.status().equals(MemberStatus.weaklyUp())
                || (self.status().equals(MemberStatus.joining()) && !isCoordinator(self));
    }
}

package io.akkord.actors.membership;

import akka.actor.ActorRef;
import akka.actor.AddressFromURIString;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.cluster.Cluster;
import akka.cluster.ClusterEvent;
import akka.cluster.InternalClusterAction;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import io.akkord.core.liveness.GossipRound;
import io.akkord.core.liveness.GossipRound.Phase;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.StreamSupport;

/**
 * Makes Akka gossip quickly while a change of membership spreads, so that its periodic gossip can be slow. It carries out {@link
 * GossipRound}s through messages that are internal to Akka Cluster, and has no timer while all members agree.
 */
public final class EagerGossip {

    private static final Duration PAUSE = Duration.ofMillis(200);

    /** The state that can be read lags behind the events, so one empty round does not end the work. */
    private static final int EMPTY_ROUNDS = 3;

    private static final int URGENT_ROUNDS = 100;

    private record Tick() {}

    private final Cluster cluster;
    private final TimerScheduler<Object> timers;
    /** It starts at random, so that several coordinators turn to different nodes. */
    private long round = ThreadLocalRandom.current().nextInt();

    private long coordinatorsChangedIn = round - URGENT_ROUNDS;
    private int roundsLeft;

    private EagerGossip(Cluster cluster, TimerScheduler<Object> timers) {
        this.cluster = cluster;
        this.timers = timers;
    }

    public static void start(ActorSystem<?> system) {
        Behavior<Object> behavior = Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            Cluster cluster = Cluster.get(system);
            cluster.subscribe(Adapter.toClassic(context.getSelf()), ClusterEvent.ClusterDomainEvent.class);
            EagerGossip gossip = new EagerGossip(cluster, timers);
            return Behaviors.receiveMessage(
                    message -> message instanceof Tick ? gossip.onTick() : gossip.onChange(message));
        }));
        system.systemActorOf(
                behavior,
                "akkord-gossip",
                DispatcherSelector.fromConfig(Cluster.get(system).settings().UseDispatcher()));
    }

    private Behavior<Object> onChange(Object event) {
        if (event instanceof ClusterEvent.MemberEvent change
                && change.member().dataCenter().equals(DataCentres.COORDINATORS)) {
            coordinatorsChangedIn = round;
        }
        if (roundsLeft == 0) {
            timers.startTimerWithFixedDelay(new Tick(), PAUSE.dividedBy(10), PAUSE);
        }
        roundsLeft = EMPTY_ROUNDS;
        return Behaviors.same();
    }

    private Behavior<Object> onTick() {
        GossipRound next = plan(cluster.state());
        next.pushTo()
                .forEach(node -> tellAkka(new InternalClusterAction.SendGossipTo(AddressFromURIString.parse(node))));
        if (next.asksCoordinator()) {
            tellAkka(InternalClusterAction.LeaderActionsTick$.MODULE$);
            tellAkka(InternalClusterAction.GossipSpeedupTick$.MODULE$);
        }
        if (next.isEmpty() && --roundsLeft == 0) {
            timers.cancelAll();
        }
        return cluster.isTerminated() ? Behaviors.stopped() : Behaviors.same();
    }

    private GossipRound plan(ClusterEvent.CurrentClusterState state) {
        if (state.members().isEmpty()) {
            // Akka repeats an unanswered request to join only on one of its ticks.
            return new GossipRound(List.of(), true);
        }
        List<GossipRound.Member> members = StreamSupport.stream(
                        state.getMembers().spliterator(), false)
                .filter(member -> !member.status().equals(MemberStatus.down()))
                .map(member -> view(member, state))
                .toList();
        return GossipRound.of(
                view(cluster.selfMember(), state),
                cluster.selfAddress().equals(state.getLeader()),
                members,
                round - coordinatorsChangedIn < URGENT_ROUNDS,
                round++);
    }

    private static GossipRound.Member view(Member member, ClusterEvent.CurrentClusterState state) {
        Phase unlessUp = Members.isStaying(member.status()) ? Phase.JOINING : Phase.LEAVING;
        return new GossipRound.Member(
                member.address().toString(),
                member.dataCenter().equals(DataCentres.COORDINATORS),
                member.status().equals(MemberStatus.up()) ? Phase.UP : unlessUp,
                state.seenBy().contains(member.address()));
    }

    private void tellAkka(Object message) {
        cluster.clusterCore().tell(message, ActorRef.noSender());
    }
}

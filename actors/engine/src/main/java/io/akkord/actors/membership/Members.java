package io.akkord.actors.membership;

import akka.actor.Address;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.ClusterEvent;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Subscribe;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.StreamSupport;

/** The members of a node's cluster, as it knows them now. For any thread. */
public final class Members {

    private Members() {}

    /** None for a node that is in no cluster. */
    public static List<Member> all(ActorSystem<?> system) {
        return Addresses.isAlone(system)
                ? List.of()
                : StreamSupport.stream(Cluster.get(system).state().getMembers().spliterator(), false)
                        .toList();
    }

    /** Those in the cluster and not about to leave it, in a fixed order. */
    public static List<Address> coordinators(ActorSystem<?> system) {
        return Addresses.isAlone(system)
                ? List.of(system.address())
                : all(system).stream()
                        .filter(member -> member.hasRole("coordinator") && isStaying(member.status()))
                        .map(Member::address)
                        .sorted(Comparator.comparing(Addresses::of))
                        .toList();
    }

    /** Tells the listener, which must not block, of each coordinator that is removed from now on. */
    public static void onCoordinatorRemoved(ActorSystem<?> system, Consumer<Member> listener) {
        if (Addresses.isAlone(system)) {
            return;
        }
        Behavior<ClusterEvent.MemberRemoved> behavior = Behaviors.receiveMessage(removed -> {
            if (removed.member().hasRole("coordinator")) {
                listener.accept(removed.member());
            }
            return Behaviors.same();
        });
        Cluster.get(system)
                .subscriptions()
                .tell(Subscribe.create(
                        system.systemActorOf(behavior, "akkord-removals-" + UUID.randomUUID(), Props.empty()),
                        ClusterEvent.MemberRemoved.class));
    }

    /** Addresses of the coordinators whose heartbeats this node misses. Workers are judged by their leases instead. */
    public static List<String> unheard(ActorSystem<?> system) {
        return all(system).stream()
                .filter(member -> member.hasRole("coordinator") && !answers(system, member))
                .map(member -> Addresses.of(member.address()))
                .toList();
    }

    /** The coordinator through which this node sends to supervisors: the oldest of those that answer and are not leaving, if there is one. */
    public static Optional<Address> preferredCoordinator(ActorSystem<?> system) {
        return all(system).stream()
                .filter(member -> member.hasRole("coordinator"))
                .min(Comparator.comparing((Member member) -> !answers(system, member))
                        .thenComparing(member -> !isStaying(member.status()))
                        .thenComparing(Member.ageOrdering()))
                .map(Member::address);
    }

    private static boolean answers(ActorSystem<?> system, Member coordinator) {
        return isHeard(akka.cluster.Cluster.get(system), coordinator)
                && !SilentCoordinators.get(system).contains(coordinator.address());
    }

    /** What Akka calls unreachable are nodes of the own data centre only. */
    public static boolean isHeard(akka.cluster.Cluster cluster, Member coordinator) {
        return !cluster.state().getUnreachable().contains(coordinator)
                && cluster.crossDcFailureDetector().isAvailable(coordinator.address());
    }

    public static boolean isStaying(MemberStatus status) {
        return status.equals(MemberStatus.up())
                || status.equals(MemberStatus.joining())
                || status.equals(MemberStatus.weaklyUp());
    }
}

package io.akkord.actors.membership;

import akka.actor.Address;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.cluster.ClusterEvent.CurrentClusterState;
import akka.cluster.Member;
import akka.cluster.UniqueAddress;
import akka.cluster.typed.Cluster;
import io.akkord.api.internal.concurrent.Stages;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;

/** Names and paths by which nodes find each other's actors. */
public final class Addresses {

    public static final String DIRECTORY = "akkord-directory";
    /** An idle actor by which builds of any protocol see that a node has started, so its name never changes. */
    public static final String STARTED = "akkord-gateway";

    public static final String WORKER = "akkord-worker";

    private Addresses() {}

    /** Name of the gateway that understands a protocol: what clients of another one say does not get there. */
    public static String gateway(int protocol) {
        return "akkord-gateway-" + protocol;
    }

    /** {@code host:port} of this node. */
    public static String of(ActorSystem<?> system) {
        return of(system.address());
    }

    /** {@code host:port}, or {@code local} for a node that no other reaches. */
    public static String of(Address address) {
        return address.getHost()
                .map(host -> host + ":" + address.getPort().orElse(0))
                .orElse("local");
    }

    /** Whether the node is in no cluster: then it is coordinator and worker by itself, and no other node reaches it. */
    public static boolean isAlone(ActorSystem<?> system) {
        return system.address().hasLocalScope();
    }

    /** This actor system, which the next one at the same address is not. */
    static UniqueAddress unique(ActorSystem<?> system) {
        return isAlone(system)
                ? new UniqueAddress(system.address(), 0L)
                : Cluster.get(system).selfMember().uniqueAddress();
    }

    /** Whether a node of an address is in the cluster of this one. For any thread. */
    public static Predicate<Address> members(ActorSystem<?> system) {
        if (isAlone(system)) {
            return Address::hasLocalScope;
        }
        Cluster cluster = Cluster.get(system);
        AtomicReference<MemberIndex> latest = new AtomicReference<>(MemberIndex.of(cluster.state()));
        return address -> address.hasLocalScope()
                || latest.updateAndGet(index -> index.at(cluster.state()))
                        .addresses()
                        .contains(address);
    }

    /** The addresses of the members in one state of the cluster. */
    private record MemberIndex(Object members, Set<Address> addresses) {
        static MemberIndex of(CurrentClusterState state) {
            return new MemberIndex(
                    state.members(),
                    StreamSupport.stream(state.getMembers().spliterator(), false)
                            .map(Member::address)
                            .collect(Collectors.toSet()));
        }

        @SuppressWarnings("ReferenceEquality")
        MemberIndex at(CurrentClusterState state) {
            Object now = state.members();
            return now == members ? this : of(state);
        }
    }

    /**
     * Fails unless the actor system at an address answers. A plain {@code Identify} does not show that, because Akka itself answers
     * "not found" when it drops a message for a node that it cannot reach.
     */
    public static CompletionStage<?> ping(ActorSystem<?> system, Address node, Duration timeout) {
        return Stages.detach(
                Adapter.toClassic(system).actorSelection(node + "/system").resolveOne(timeout));
    }

    /** Path of one of our actors on a node. */
    public static String path(Address node, String name) {
        return node + "/system/" + name;
    }
}

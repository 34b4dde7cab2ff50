package io.akkord.actors;

import akka.actor.AddressFromURIString;
import akka.actor.typed.ActorSystem;
import io.akkord.actors.client.ClusterSession;
import io.akkord.actors.client.GatewaySession;
import io.akkord.actors.membership.Addresses;
import io.akkord.actors.membership.VersionAnnouncement;
import io.akkord.core.access.Pass;
import io.akkord.execution.handshake.Handshake;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Sessions from outside a cluster: a client that is no member of it. */
public final class RemoteSession {

    private RemoteSession() {}

    /**
     * Why this node and the cluster of a coordinator must exchange nothing, and what to do; empty if they may, or if it does not
     * answer.
     *
     * @param coordinator {@code host:port}
     */
    public static CompletionStage<Optional<String>> misfit(ActorSystem<?> system, String coordinator) {
        return VersionAnnouncement.misfit(
                system, AddressFromURIString.parse("akka://" + system.name() + "@" + coordinator));
    }

    /**
     * A session through the given coordinators; nothing is sent before it is used.
     *
     * @param system any actor system with remoting, not a member of the cluster
     * @param cluster name of the cluster's actor systems
     * @param coordinators {@code host:port} each
     * @param handshake begins the connections for results
     * @param pass proves the client's name
     */
    public static ClusterSession connect(
            ActorSystem<?> system,
            String cluster,
            List<String> coordinators,
            Handshake handshake,
            Optional<Supplier<Pass>> pass) {
        return GatewaySession.outside(system, paths(system, cluster, coordinators), handshake, pass);
    }

    /** Lets a session from {@link #connect} continue through other coordinators. */
    public static void redirect(ActorSystem<?> system, ClusterSession session, List<String> coordinators) {
        ((GatewaySession) session).redirect(paths(system, system.name(), coordinators));
    }

    private static List<String> paths(ActorSystem<?> system, String cluster, List<String> coordinators) {
        String gateway = Addresses.gateway(VersionAnnouncement.own(system).protocol());
        return coordinators.stream()
                .map(address -> "akka://" + cluster + "@" + address + "/system/" + gateway)
                .toList();
    }
}

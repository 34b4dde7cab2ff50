package io.akkord.cluster.node;

import akka.actor.typed.ActorSystem;
import io.akkord.actors.RemoteSession;
import io.akkord.actors.client.ClusterSession;
import io.akkord.actors.membership.Addresses;
import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.api.Session;
import io.akkord.cluster.settings.AccessSettings;
import io.akkord.cluster.settings.HostPort;
import io.akkord.cluster.settings.SettingsReader;
import io.akkord.core.explain.Explanation;
import io.akkord.execution.handshake.Handshake;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** The access to a cluster through a session, which is that of a node or of a client. */
record SessionAccess(ClusterSession cluster) implements ClusterAccess {
    static ClusterSession configure(ActorSystem<?> system, ClusterSession session) {
        session.shareByDefault(SettingsReader.sharing(system.settings().config()));
        return session;
    }

    static ClusterAccess connect(ActorSystem<?> system, List<HostPort> coordinators, Handshake handshake) {
        return new SessionAccess(configure(
                system,
                RemoteSession.connect(
                        system,
                        system.name(),
                        coordinators.stream().map(HostPort::toString).toList(),
                        handshake,
                        AccessSettings.pass(system.settings().config(), Addresses.of(system)))));
    }

    @Override
    public Session session() {
        return cluster;
    }

    @Override
    public CompletionStage<List<GraphStatus>> graphs() {
        return cluster.recentGraphs();
    }

    @Override
    public CompletionStage<Optional<List<String>>> askToLeave(String node) {
        return cluster.askToLeave(node);
    }

    @Override
    public CompletionStage<Explanation> explain(GraphId graph, String task) {
        return cluster.explain(graph, task);
    }

    @Override
    public void close() {
        cluster.endCalls().toCompletableFuture().join();
        cluster.close();
    }
}

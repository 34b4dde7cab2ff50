package io.akkord.cluster.node;

import akka.actor.Cancellable;
import akka.actor.typed.ActorSystem;
import com.typesafe.config.Config;
import io.akkord.actors.client.ClusterSession;
import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.api.Session;
import io.akkord.cluster.settings.ConfigLayers;
import io.akkord.cluster.settings.HostPort;
import io.akkord.cluster.settings.NodePlan;
import io.akkord.cluster.settings.SettingsReader;
import io.akkord.core.explain.Explanation;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** A client outside the cluster, with an actor system of its own. */
public final class ClusterClient implements ClusterAccess {

    private final ActorSystem<?> system;
    private final ClusterAccess access;
    private final Cancellable exitHook;

    private ClusterClient(ActorSystem<?> system, ClusterAccess access) {
        this.system = system;
        this.access = access;
        this.exitHook = ActorSystems.atExit(system, this::close);
    }

    /**
     * Connects to a running cluster. Coordinators on another machine answer to the address from which this one reaches
     * them, unless {@code akkord.host} is set.
     *
     * @param coordinators where coordinators listen; empty for {@code akkord.cluster}
     * @throws io.akkord.api.ClusterUnavailableException at once if none of them listens, or lets this program in
     */
    public static ClusterClient connect(Config config, List<HostPort> coordinators) {
        NodePlan here = plan(config);
        List<HostPort> addresses = coordinators.isEmpty() ? SettingsReader.cluster(here.config()) : coordinators;
        InetAddress own = new CoordinatorProbe(here.settings().transfer().handshake()).requireOne(addresses);
        NodePlan plan = own.isLoopbackAddress()
                ? here
                : plan(ConfigLayers.withHost(config, own.getHostAddress(), "this machine's address for " + addresses));
        ActorSystem<?> system = ActorSystems.create(plan);
        try {
            return new ClusterClient(
                    system,
                    new ActorEntry()
                            .connect(
                                    system,
                                    addresses,
                                    plan.settings().transfer().handshake()));
        } catch (RuntimeException e) {
            ActorSystems.abandon(system);
            throw e;
        }
    }

    /** The session for a program: its graphs take its code with them, and closing it closes this client. */
    public Session sessionOf(Class<?> program) {
        ((ClusterSession) session()).sendCodeOf(program);
        return new OwningSession(this::session, this::close);
    }

    @Override
    public Session session() {
        return access.session();
    }

    @Override
    public CompletionStage<List<GraphStatus>> graphs() {
        return access.graphs();
    }

    @Override
    public CompletionStage<Optional<List<String>>> askToLeave(String node) {
        return access.askToLeave(node);
    }

    @Override
    public CompletionStage<Explanation> explain(GraphId graph, String task) {
        return access.explain(graph, task);
    }

    @Override
    public void close() {
        exitHook.cancel();
        access.close();
        ActorSystems.abandon(system);
    }

    private static NodePlan plan(Config config) {
        return SettingsReader.read(ConfigLayers.forProfile(config, "client"));
    }
}

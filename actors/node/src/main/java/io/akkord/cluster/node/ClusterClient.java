package io.akkord.cluster.node;

import akka.actor.Cancellable;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import com.typesafe.config.Config;
import io.akkord.actors.RemoteSession;
import io.akkord.actors.client.ClusterSession;
import io.akkord.api.ClusterUnavailableException;
import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.api.Session;
import io.akkord.api.internal.DaemonThreads;
import io.akkord.api.internal.concurrent.Stages;
import io.akkord.cluster.check.CoordinatorProbe;
import io.akkord.cluster.check.Finding;
import io.akkord.cluster.check.IgnoredSettings;
import io.akkord.cluster.check.ProbeResult;
import io.akkord.cluster.check.ReverseConnectionCheck;
import io.akkord.cluster.settings.ConfigLayers;
import io.akkord.cluster.settings.HostPort;
import io.akkord.cluster.settings.NodePlan;
import io.akkord.cluster.settings.SettingsReader;
import io.akkord.core.explain.Explanation;
import io.akkord.execution.log.Notice;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Connects a program to a running cluster without making the program a cluster member. The client runs its own actor
 * system until it is closed.
 */
public final class ClusterClient implements ClusterAccess {

    private static final Duration DISCOVERY_INTERVAL = Duration.ofSeconds(10);

    private final ActorSystem<?> system;
    private final ClusterAccess access;
    private final Cancellable exitHook;

    private ClusterClient(ActorSystem<?> system, ClusterAccess access) {
        this.system = system;
        this.access = access;
        this.exitHook = ActorSystems.atExit(system, this::close);
    }

    /**
     * Connects to a running cluster. Remote coordinators reply to the local address through which this machine reaches
     * them, unless {@code akkord.host} is set.
     *
     * @param coordinators the coordinators' addresses; if empty, discovery or {@code akkord.cluster} supplies the
     *     addresses
     * @throws io.akkord.api.ClusterUnavailableException immediately, if no coordinator is listening or none accepts
     *     this client
     */
    public static ClusterClient connect(Config config, List<HostPort> coordinators) {
        NodePlan here = plan(config);
        IgnoredSettings.log(IgnoredSettings.of(here, IgnoredSettings.Use.CLIENT));
        List<HostPort> addresses = coordinators.isEmpty() ? SettingsReader.cluster(here.config()) : coordinators;
        ProbeResult visit = enter(here, addresses);
        InetAddress own = visit.ownAddress();
        NodePlan plan = own.isLoopbackAddress() || here.discovers()
                ? here
                : plan(ConfigLayers.withHost(config, own.getHostAddress(), "this machine's address for " + addresses));
        Preflight.requireOwnEnd(plan);
        ActorSystem<?> system = ActorSystems.create(plan);
        try {
            if (!own.isLoopbackAddress() || !visit.wasGreeted()) {
                DaemonThreads.startVirtual("akkord-check", () -> explainSilence(system, visit));
            }
            ClusterClient client = new ClusterClient(
                    system,
                    SessionAccess.connect(
                            system, addresses, plan.settings().transfer().handshake()));
            if (coordinators.isEmpty() && plan.discovers()) {
                client.followDiscovery(plan, addresses);
            }
            return client;
        } catch (RuntimeException e) {
            ActorSystems.abandon(system);
            throw e;
        }
    }

    /** A rolling deploy gives every coordinator a new address. */
    private void followDiscovery(NodePlan plan, List<HostPort> known) {
        AtomicReference<List<HostPort>> latest = new AtomicReference<>(known);
        system.scheduler()
                .scheduleWithFixedDelay(
                        DISCOVERY_INTERVAL,
                        DISCOVERY_INTERVAL,
                        () -> latest.updateAndGet(before -> rediscover(plan, before)),
                        system.dispatchers().lookup(DispatcherSelector.blocking()));
    }

    private List<HostPort> rediscover(NodePlan plan, List<HostPort> known) {
        try {
            List<HostPort> found = SettingsReader.cluster(plan.config());
            if (!found.equals(known)) {
                RemoteSession.redirect(
                        system,
                        (ClusterSession) session(),
                        found.stream().map(HostPort::toString).toList());
            }
            return found;
        } catch (ClusterUnavailableException unknown) {
            return known;
        }
    }

    /** That versions do not fit is said by the session, whenever it meets such a coordinator. */
    private static ProbeResult enter(NodePlan plan, List<HostPort> coordinators) {
        ProbeResult visit = CoordinatorProbe.ofClient(plan).best(coordinators);
        if (visit.outcome() == ProbeResult.Outcome.NOBODY_LISTENS) {
            throw new ClusterUnavailableException("nothing listens at " + coordinators
                    + ". Start a coordinator there with \"akkord node --role coordinator\", or name another"
                    + " address with --cluster host:port or the environment variable AKKORD_CLUSTER");
        }
        if (visit.failure().isPresent()) {
            throw visit.refusal();
        }
        return visit;
    }

    /** Questions are repeated for much longer, as the coordinator may only be busy. */
    private static void explainSilence(ActorSystem<?> system, ProbeResult visit) {
        Finding wayBack = ReverseConnectionCheck.check(system, visit, CoordinatorProbe.PATIENCE);
        if (wayBack.isFailure() && !Stages.detach(system.getWhenTerminated()).isDone()) {
            Notice.give("waiting for the cluster: " + wayBack.text());
        }
    }

    /**
     * Returns a session that sends a program's code to the cluster with its graphs. Closing the session closes this
     * client.
     *
     * @param program a class of the program whose code is sent
     */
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

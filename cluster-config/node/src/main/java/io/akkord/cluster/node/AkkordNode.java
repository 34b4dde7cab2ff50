package io.akkord.cluster.node;

import com.typesafe.config.Config;
import io.akkord.actors.client.ClusterSession;
import io.akkord.actors.node.NodeSettings;
import io.akkord.actors.supervisor.AbandonedGraphs;
import io.akkord.api.Session;
import io.akkord.cluster.check.IgnoredSettings;
import io.akkord.cluster.classpath.Preloader;
import io.akkord.cluster.monitor.HttpPort;
import io.akkord.cluster.monitor.NodeStatus;
import io.akkord.cluster.settings.ConfigLayers;
import io.akkord.cluster.settings.HostPort;
import io.akkord.cluster.settings.HttpSettings;
import io.akkord.cluster.settings.LocalPlan;
import io.akkord.cluster.settings.NodePlan;
import io.akkord.cluster.settings.Role;
import io.akkord.cluster.settings.SettingsReader;
import io.akkord.execution.operation.ProgramClasses;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * A node of a cluster in this JVM: a coordinator, a worker, a client, or several in one. It keeps itself in the cluster
 * until it is closed. Safe for use by several threads.
 */
public final class AkkordNode implements AutoCloseable {

    private final NodePlan plan;
    private final Optional<ProcessSpillDirectory> spill;
    private final Optional<NodeActors.Host> host;
    private final NodeLifecycle life;
    private final NodeStatus vitals = new NodeStatus();
    private volatile @Nullable HttpPort http;
    private volatile @Nullable WorkerProcesses processes;
    private boolean closed;

    private AkkordNode(NodePlan plan, ClassLoader userClasses, NodeActors entry, AbandonedGraphs leftovers) {
        this.plan = plan;
        NodeActors actors = entry.reportingTo(vitals);
        boolean worker = plan.is(Role.WORKER);
        this.spill = worker
                ? Optional.of(
                        ProcessSpillDirectory.open(plan.settings().storage().spill()))
                : Optional.empty();
        NodeSettings settings =
                spill.map(directory -> withSpill(plan.settings(), directory)).orElse(plan.settings());
        this.host = worker ? Optional.of(actors.host(settings, userClasses)) : Optional.empty();
        this.life = new NodeLifecycle(plan, settings, actors, host, leftovers, this::close);
        vitals.endsWith(life.ended());
    }

    /**
     * Starts a node and waits until it is a member of its cluster; a worker waits for a coordinator up to
     * {@code akkord.worker.orphan-timeout}.
     *
     * @param config such as {@code ConfigFactory.load()}; {@code akkord.profile} or {@code akkord.roles} say what the
     *     node does, and without both it is a cluster by itself
     * @throws io.akkord.api.SettingsException if a setting is wrong
     * @throws NodeStartException if a port is taken or a directory cannot be used
     * @throws io.akkord.api.ClusterUnavailableException if no coordinator answered
     */
    public static AkkordNode start(Config config) {
        return start(config, ProgramClasses.ofThisThread());
    }

    /**
     * As {@link #start(Config)}, with operations from another class loader.
     *
     * @param userClasses has the classes of the operations that may run here
     */
    public static AkkordNode start(Config config, ClassLoader userClasses) {
        return start(SettingsReader.read(ConfigLayers.forNode(config)), userClasses, new ActorEntry());
    }

    /** Starts a node of one profile, whatever {@code akkord.profile} says. */
    public static AkkordNode start(Config config, String profile) {
        return start(
                SettingsReader.read(ConfigLayers.forProfile(config, profile)),
                ProgramClasses.ofThisThread(),
                new ActorEntry());
    }

    /**
     * Starts a node that is the whole cluster, for the program that starts it. What ended programs left unfinished waits, as
     * {@code akkord.local.resume} says. Only if its settings give it a port, worker processes or
     * coordinators to join is it a member of a cluster that others can join.
     */
    public static AkkordNode startLocal(Config config) {
        Preloader.start();
        LocalPlan local = new LocalPlan(config);
        NodePlan plan = local.node();
        IgnoredSettings.log(IgnoredSettings.of(plan, IgnoredSettings.Use.PROGRAM));
        UnfinishedGraphs unfinished = UnfinishedGraphs.of(plan);
        AkkordNode node = start(
                plan,
                ProgramClasses.ofThisThread(),
                Preflight.withVersion(plan, new ActorEntry(), true),
                unfinished.leftovers());
        if (local.processes() > 0) {
            node.startProcesses(local);
        }
        unfinished.announce(node.akkord());
        return node;
    }

    private void startProcesses(LocalPlan local) {
        try {
            WorkerProcesses started =
                    WorkerProcesses.start(local, plan.settings().code().kept(), address());
            processes = started;
            started.awaitReady();
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    /** The session for the program that has started this node as its own cluster; closing it closes the node. */
    public Session sessionOf(Class<?> program) {
        // Worker processes have the class path, and lack only what is beside it.
        if (processes != null && program.getClassLoader() != ClassLoader.getSystemClassLoader()) {
            ((ClusterSession) akkord()).sendCodeOf(program);
        }
        return new OwningSession(this::akkord, this::close);
    }

    static AkkordNode start(NodePlan plan, ClassLoader userClasses, NodeActors actors) {
        IgnoredSettings.log(IgnoredSettings.of(plan, IgnoredSettings.Use.NODE));
        return start(plan, userClasses, Preflight.withVersion(plan, actors, false), AbandonedGraphs.thatGoOn());
    }

    private static AkkordNode start(
            NodePlan plan, ClassLoader userClasses, NodeActors actors, AbandonedGraphs leftovers) {
        Optional<HttpSettings> http = HttpSettings.read(plan.config());
        try (ActorSystems.First system = new ActorSystems.First(plan)) {
            Preflight.check(plan);
            AkkordNode node = new AkkordNode(plan, userClasses, actors, leftovers);
            node.begin(http, system);
            return node;
        }
    }

    private void begin(Optional<HttpSettings> httpSettings, ActorSystems.First system) {
        try {
            httpSettings.ifPresent(settings -> http = openPort(settings, plan, vitals));
            life.begin(system.take());
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    static HttpPort openPort(HttpSettings settings, NodePlan plan, NodeStatus vitals) {
        try {
            return HttpPort.open(settings, plan, vitals);
        } catch (IOException e) {
            InetSocketAddress at = settings.address();
            throw new NodeStartException(
                    "the node cannot listen for HTTP on " + new HostPort(at.getHostString(), at.getPort()) + " ("
                            + e.getMessage() + "); choose another port with --http or akkord.http.port, 0 for any, or"
                            + " another address with akkord.http.host",
                    e);
        }
    }

    /** A session on the cluster that this node is in. Closing it does not close the node. */
    public Session akkord() {
        return access().session();
    }

    /** The session, and what can be asked of the cluster as a whole. */
    public ClusterAccess access() {
        return life.access();
    }

    /** Where the node listens. */
    public HostPort address() {
        return life.address();
    }

    /** Where it serves health and metrics; empty unless {@code akkord.http.port} is set. */
    public Optional<URI> http() {
        return Optional.ofNullable(http).map(HttpPort::url);
    }

    /** The address of the console on that port, with its key; empty unless it is a coordinator that has {@code akkord-console}. */
    public Optional<URI> console() {
        return Optional.ofNullable(http).flatMap(HttpPort::console);
    }

    public Set<Role> roles() {
        return plan.roles();
    }

    /** Where the node keeps its journal and results. */
    public Path directory() {
        return plan.directory();
    }

    /** Whether no operation may run here, as the setting {@code akkord.allow} is empty. */
    public boolean allowsNothing() {
        return plan.settings().allow().isEmpty() && !plan.settings().code().runs();
    }

    /** Completes when the node is closed, and exceptionally when it had to end by itself: the cause says why. */
    public CompletionStage<Void> ended() {
        return life.ended();
    }

    /** Leaves the cluster and ends what the node started. Graphs go on elsewhere, or at the next start. */
    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        vitals.leaves();
        host.ifPresent(NodeActors.Host::announceClose);
        Optional.ofNullable(processes).ifPresent(WorkerProcesses::announceClose);
        life.end();
        Optional.ofNullable(processes).ifPresent(WorkerProcesses::close);
        Optional.ofNullable(http).ifPresent(HttpPort::close);
        release();
    }

    /** Frees what the worker holds, so that no task is blamed for the end of this process; tells no other node. */
    void release() {
        host.ifPresent(NodeActors.Host::close);
        spill.ifPresent(ProcessSpillDirectory::close);
    }

    static NodeSettings withSpill(NodeSettings settings, ProcessSpillDirectory spill) {
        NodeSettings.Storage all = settings.storage();
        return new NodeSettings(
                settings.coordinator(),
                settings.worker(),
                settings.transfer(),
                new NodeSettings.Storage(
                        all.backend(),
                        all.journal(),
                        all.snapshots(),
                        all.checkpoints(),
                        spill.path(),
                        all.executing(),
                        all.limits(),
                        all.bytesPerSecond()),
                settings.allow(),
                settings.code(),
                settings.access());
    }
}

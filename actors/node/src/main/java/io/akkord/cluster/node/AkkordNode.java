package io.akkord.cluster.node;

import com.typesafe.config.Config;
import io.akkord.actors.client.ClusterSession;
import io.akkord.actors.jackson.JacksonSource;
import io.akkord.actors.node.NodeSettings;
import io.akkord.actors.supervisor.AbandonedGraphs;
import io.akkord.api.Session;
import io.akkord.cluster.check.IgnoredSettings;
import io.akkord.cluster.jvm.Preloader;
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
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Runs a cluster node inside this JVM, as a coordinator, a worker, a client, or a combination of these roles. The node
 * maintains its cluster membership until it is closed. This class is thread-safe.
 *
 * <pre>{@code
 * try (AkkordNode node = AkkordNode.start(com.typesafe.config.ConfigFactory.load(), "worker")) {
 *   System.out.println("listening on " + node.address());
 *   node.ended().toCompletableFuture().join();
 * }
 * }</pre>
 */
public final class AkkordNode implements AutoCloseable {

    private final NodePlan plan;
    private final Optional<ProcessSpillDirectory> spill;
    private final NodeActors.Hosts hosts;
    private final NodeLifecycle life;
    private final NodeStatus vitals = new NodeStatus();
    private volatile @Nullable HttpPort http;
    private volatile @Nullable WorkerProcesses processes;
    private volatile Runnable releaseJournal = () -> {};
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
        this.hosts =
                new NodeActors.Hosts(() -> worker ? Optional.of(actors.host(settings, userClasses)) : Optional.empty());
        this.life = new NodeLifecycle(plan, settings, actors, hosts, leftovers, this::close);
        vitals.endsWith(life.ended());
    }

    /**
     * Starts a node and blocks until the node has joined its cluster. A worker waits for a coordinator for up to
     * {@code akkord.worker.orphan-timeout}. The settings {@code akkord.profile} and {@code akkord.roles} determine the
     * node's roles. If neither is set, the node forms a single-node cluster.
     *
     * @param config the settings, such as the result of {@code ConfigFactory.load()}
     * @throws io.akkord.api.SettingsException if a setting is invalid
     * @throws NodeStartException if a port is in use or a directory is unusable
     * @throws io.akkord.api.ClusterUnavailableException if no coordinator responded
     */
    public static AkkordNode start(Config config) {
        return start(config, ProgramClasses.ofThisThread());
    }

    /**
     * Starts a node like {@link #start(Config)}, but loads operations from the given class loader.
     *
     * @param userClasses loads the classes of the operations that may run on this node
     */
    public static AkkordNode start(Config config, ClassLoader userClasses) {
        return start(SettingsReader.read(ConfigLayers.forNode(config)), userClasses);
    }

    private static AkkordNode start(NodePlan plan, ClassLoader userClasses) {
        return start(plan, userClasses, new ActorEntry(JacksonSource.ofSettings(plan.config())));
    }

    /**
     * Starts a node like {@link #start(Config)} with the given profile, such as {@code worker}, which takes precedence
     * over {@code akkord.profile}.
     */
    public static AkkordNode start(Config config, String profile) {
        return start(SettingsReader.read(ConfigLayers.forProfile(config, profile)), ProgramClasses.ofThisThread());
    }

    /**
     * Starts a standalone node for the calling program. The setting {@code akkord.local.resume} determines what happens
     * to graphs that earlier runs left unfinished. Other nodes can join only if the settings specify a port, worker
     * processes, or coordinators to join.
     */
    public static AkkordNode startLocal(Config config) {
        return startLocal(config, JacksonSource::ofSettings);
    }

    /** @param serializers is given the complete settings of the node */
    static AkkordNode startLocal(Config config, Function<Config, JacksonSource> serializers) {
        Preloader.start();
        LocalPlan local = new LocalPlan(config);
        NodePlan plan = local.node();
        IgnoredSettings.log(IgnoredSettings.of(plan, IgnoredSettings.Use.PROGRAM));
        UnfinishedGraphs unfinished = UnfinishedGraphs.of(plan);
        AkkordNode node = start(
                plan,
                ProgramClasses.ofThisThread(),
                new ActorEntry(serializers.apply(plan.config())),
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

    /**
     * Returns a session for the program that started this standalone node. Closing the session closes the node.
     *
     * @param program a class of the program, whose code is sent to worker processes if it is not on their class path
     */
    @SuppressWarnings("ReferenceEquality")
    public Session sessionOf(Class<?> program) {
        // Worker processes have the class path, and lack only what is beside it.
        if (processes != null && program.getClassLoader() != ClassLoader.getSystemClassLoader()) {
            ((ClusterSession) akkord()).sendCodeOf(program);
        } else if (processes != null) {
            ((ClusterSession) akkord()).useChildProcesses();
        }
        return new OwningSession(this::akkord, this::close);
    }

    static AkkordNode start(NodePlan plan, ClassLoader userClasses, NodeActors actors) {
        IgnoredSettings.log(IgnoredSettings.of(plan, IgnoredSettings.Use.NODE));
        return start(plan, userClasses, actors, AbandonedGraphs.thatGoOn());
    }

    private static AkkordNode start(
            NodePlan plan, ClassLoader userClasses, NodeActors actors, AbandonedGraphs leftovers) {
        Optional<HttpSettings> http = HttpSettings.read(plan.config());
        try (ActorSystems.First system = new ActorSystems.First(plan)) {
            Runnable releaseJournal = Preflight.check(plan);
            try {
                AkkordNode node = new AkkordNode(plan, userClasses, actors, leftovers);
                node.releaseJournal = releaseJournal;
                node.begin(http, system);
                return node;
            } catch (RuntimeException e) {
                releaseJournal.run();
                throw e;
            }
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

    /** Returns a session on this node's cluster. Closing the session does not close the node. */
    public Session akkord() {
        return access().session();
    }

    /** Returns access to the session and to cluster-wide operations. */
    public ClusterAccess access() {
        return life.access();
    }

    /** Returns the address on which the node listens for control messages. */
    public HostPort address() {
        return life.address();
    }

    /**
     * Returns the URL at which the node serves health checks and metrics. The result is empty unless
     * {@code akkord.http.port} is set.
     */
    public Optional<URI> http() {
        return Optional.ofNullable(http).map(HttpPort::url);
    }

    /**
     * Returns the URL of the web console, including its access key. The result is empty unless the node is a
     * coordinator with an HTTP port and the {@code akkord-console} dependency.
     */
    public Optional<URI> console() {
        return Optional.ofNullable(http).flatMap(HttpPort::console);
    }

    /** Returns the roles of this node. */
    public Set<Role> roles() {
        return plan.roles();
    }

    /** Returns the node's data directory, which by default contains its journal and stored results. */
    public Path directory() {
        return plan.directory();
    }

    /**
     * Returns whether the node rejects all operations, because {@code akkord.allow} is empty and the node does not run
     * code that clients send.
     */
    public boolean allowsNothing() {
        return plan.settings().allow().isEmpty() && !plan.settings().code().runs();
    }

    /**
     * Returns a stage that completes when the node is closed. If the node stops because of an error, the stage
     * completes exceptionally with that error.
     */
    public CompletionStage<Void> ended() {
        return life.ended();
    }

    /**
     * Leaves the cluster and releases the node's resources. Unfinished graphs continue on other nodes, or can resume
     * after the next start. Repeated calls have no effect.
     */
    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        vitals.leaves();
        hosts.current().ifPresent(NodeActors.Host::announceClose);
        Optional.ofNullable(processes).ifPresent(WorkerProcesses::announceClose);
        life.end();
        releaseJournal.run();
        Optional.ofNullable(processes).ifPresent(WorkerProcesses::close);
        Optional.ofNullable(http).ifPresent(HttpPort::close);
        release();
    }

    /** Frees what the worker holds, so that no task is blamed for the end of this process; tells no other node. */
    void release() {
        hosts.current().ifPresent(NodeActors.Host::close);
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

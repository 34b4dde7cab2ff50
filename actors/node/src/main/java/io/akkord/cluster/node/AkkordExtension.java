package io.akkord.cluster.node;

import akka.Done;
import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Extension;
import akka.actor.typed.ExtensionId;
import akka.actor.typed.javadsl.Adapter;
import akka.cluster.Cluster;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import io.akkord.actors.jackson.JacksonSource;
import io.akkord.actors.node.NodeSettings;
import io.akkord.actors.supervisor.AbandonedGraphs;
import io.akkord.api.SettingsException;
import io.akkord.api.internal.DaemonThreads;
import io.akkord.api.internal.concurrent.Stages;
import io.akkord.cluster.check.IgnoredSettings;
import io.akkord.cluster.monitor.NodeStatus;
import io.akkord.cluster.settings.HttpSettings;
import io.akkord.cluster.settings.NodePlan;
import io.akkord.cluster.settings.Role;
import io.akkord.cluster.settings.SettingsReader;
import io.akkord.execution.operation.ProgramClasses;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Integrates Akkord with an Akka actor system that your application created.
 *
 * <p>In a clustered actor system, the extension assumes the roles in {@code akkord.roles}, or the Akka cluster roles if
 * that setting is empty. Your application manages the system's membership, so a worker that loses its coordinators logs
 * an error instead of restarting. For a non-clustered actor system, the extension starts a separate, standalone node.
 */
public final class AkkordExtension implements Extension {

    private static final Logger LOG = LoggerFactory.getLogger(AkkordExtension.class);
    private static final Executor CLOSER = DaemonThreads.executor("akkord-close");

    private final Supplier<ClusterAccess> access;

    private AkkordExtension(Supplier<ClusterAccess> access) {
        this.access = access;
    }

    /** Returns the extension of an actor system, starting the extension on the first call. */
    public static AkkordExtension get(ActorSystem<?> system) {
        return Id.INSTANCE.get(system);
    }

    /**
     * Returns access to the session and to cluster-wide operations.
     *
     * @throws io.akkord.api.ClusterUnavailableException if the actor system is not in a cluster and is not going to
     *     join one
     */
    public ClusterAccess access() {
        return access.get();
    }

    /** Identifies the extension to Akka. You can list this class in {@code akka.actor.typed.extensions}. */
    public static final class Id extends ExtensionId<AkkordExtension> {

        private static final Id INSTANCE = new Id();

        private Id() {}

        /**
         * Returns the singleton identifier. Akka calls this method when the extension is listed in the configuration.
         */
        public static Id getInstance() {
            return INSTANCE;
        }

        AkkordExtension get(ActorSystem<?> system) {
            return system.registerExtension(this);
        }

        @Override
        public AkkordExtension createExtension(ActorSystem<?> system) {
            return start(system, new ActorEntry(JacksonSource.of(system)));
        }
    }

    private static AkkordExtension start(ActorSystem<?> system, NodeActors actors) {
        if (isPlain(system.settings().config())) {
            return beside(system);
        }
        NodePlan plan = SettingsReader.read(withRoles(system));
        IgnoredSettings.log(IgnoredSettings.of(plan, IgnoredSettings.Use.NODE));
        system.classicSystem().registerOnTermination(Preflight.check(plan));
        NodeStatus vitals = new NodeStatus();
        HttpSettings.read(plan.config())
                .map(settings -> AkkordNode.openPort(settings, plan, vitals))
                .ifPresent(port -> Stages.whenDone(system.getWhenTerminated(), port::close));
        SystemMembership membership = SystemMembership.begin(system, plan);
        ClusterAccess access = start(system, plan, actors.reportingTo(vitals), membership);
        return new AkkordExtension(() -> {
            membership.require();
            return access;
        });
    }

    /** The program's system lacks a journal, and what Akka settings it has are for the program. */
    private static AkkordExtension beside(ActorSystem<?> system) {
        AkkordNode node =
                AkkordNode.startLocal(system.settings().config().withoutPath("akka"), any -> JacksonSource.of(system));
        Supplier<CompletionStage<Done>> end =
                () -> CompletableFuture.runAsync(node::close, CLOSER).thenApply(closed -> Done.getInstance());
        CoordinatedShutdown.get(system).addTask(CoordinatedShutdown.PhaseBeforeActorSystemTerminate(), "akkord", end);
        // A system may be set to end without such phases.
        Stages.whenDone(system.getWhenTerminated(), () -> CLOSER.execute(node::close));
        return new AkkordExtension(node::access);
    }

    private static ClusterAccess start(
            ActorSystem<?> system, NodePlan plan, NodeActors actors, SystemMembership membership) {
        if (!plan.is(Role.WORKER)) {
            membership.accompany(new Joining(plan, actors, Optional.empty()));
            return run(system, plan.settings(), actors, Optional.empty());
        }
        ProcessSpillDirectory spill =
                ProcessSpillDirectory.open(plan.settings().storage().spill());
        NodeSettings settings = AkkordNode.withSpill(plan.settings(), spill);
        NodeActors.Host host = actors.host(settings, ProgramClasses.ofThisThread());
        Stages.whenDone(system.getWhenTerminated(), () -> {
            host.close();
            spill.close();
        });
        membership.accompany(new Joining(plan, actors, Optional.of(host)));
        return run(system, settings, actors, Optional.of(host));
    }

    private static ClusterAccess run(
            ActorSystem<?> system, NodeSettings settings, NodeActors actors, Optional<NodeActors.Host> host) {
        NodeActors.Running running = actors.start(system, settings, host, AbandonedGraphs.thatGoOn());
        CoordinatedShutdown.get(Adapter.toClassic(system))
                .addTask(
                        CoordinatedShutdown.PhaseBeforeServiceUnbind(),
                        "akkord-calls",
                        () -> running.endCalls().thenApply(ended -> Done.getInstance()));
        Stages.whenDone(system.getWhenTerminated(), () -> {
            running.access().close();
            running.close();
        });
        running.orphaned()
                .thenRun(() ->
                        LOG.error("no coordinator answers: terminate this actor system and start a new one, or use"
                                + " AkkordNode, which restarts automatically"));
        return running.access();
    }

    /** Without a profile, the roles are those that the system has in its cluster. */
    private static Config withRoles(ActorSystem<?> system) {
        Config config = system.settings().config();
        requireCluster(config);
        if (!config.getList("akkord.roles").isEmpty()) {
            return config;
        }
        List<String> words = Arrays.stream(Role.values()).map(Role::word).toList();
        List<String> roles = Cluster.get(Adapter.toClassic(system)).getSelfRoles().stream()
                .filter(words::contains)
                .toList();
        return config.withValue("akkord.roles", ConfigValueFactory.fromAnyRef(roles, "akka.cluster.roles"));
    }

    /** Whether nothing says that the system shall be a part of a cluster. */
    private static boolean isPlain(Config config) {
        return !isForClusters(config)
                && Stream.of("akkord.roles", "akkord.profile")
                        .allMatch(path -> List.of().equals(config.getValue(path).unwrapped()));
    }

    private static boolean isForClusters(Config config) {
        String provider = config.getString("akka.actor.provider");
        return provider.equals("cluster") || provider.endsWith("ClusterActorRefProvider");
    }

    private static void requireCluster(Config config) {
        if (!isForClusters(config)) {
            throw new SettingsException("akka.actor.provider is " + config.getString("akka.actor.provider")
                    + ", but Akkord needs cluster. Add to the configuration of this actor system:"
                    + " include required(classpath(\"akkord/coordinator.conf\")), or worker.conf or client.conf");
        }
    }
}

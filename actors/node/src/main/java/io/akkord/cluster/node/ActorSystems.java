package io.akkord.cluster.node;

import akka.actor.Address;
import akka.actor.Cancellable;
import akka.actor.CoordinatedShutdown;
import akka.actor.ExtendedActorSystem;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.Terminated;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.Cluster;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import io.akkord.actors.jackson.JacksonBindings;
import io.akkord.actors.jackson.JacksonSource;
import io.akkord.actors.node.FatalErrors;
import io.akkord.actors.node.GuardedConfigurator;
import io.akkord.api.internal.DaemonThreads;
import io.akkord.api.internal.concurrent.Stages;
import io.akkord.api.internal.memory.HeapReserve;
import io.akkord.cluster.check.LocalEndpointCheck;
import io.akkord.cluster.jvm.Interruption;
import io.akkord.cluster.jvm.RestrictedAccess;
import io.akkord.cluster.settings.Endpoint;
import io.akkord.cluster.settings.HostPort;
import io.akkord.cluster.settings.NodePlan;
import io.akkord.cluster.settings.WrittenSettings;
import io.akkord.execution.log.LogFields;
import io.akkord.execution.transfer.PortRange;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes, joins and ends actor systems. Blocking; call from a thread that may wait. */
final class ActorSystems {

    private static final Logger LOG = LoggerFactory.getLogger(ActorSystems.class);
    private static final String FLUSH_TIMEOUT = "akka.remote.artery.advanced.shutdown-flush-timeout";
    private static final int LOOK_MILLIS = 100;
    private static final int END_SECONDS = 20;
    private static final int ABANDON_SECONDS = 10;
    private static final int TERMINATION_SECONDS = 600;

    private ActorSystems() {}

    /**
     * The first actor system of a node. That of a node in no cluster opens no port and no file, so it is created on
     * another thread while the journal is checked. Closing this object ends a system that was not taken.
     */
    static final class First implements AutoCloseable {

        private final NodePlan plan;
        private @Nullable CompletableFuture<ActorSystem<Void>> early;

        First(NodePlan plan) {
            RestrictedAccess.requireUnsafe();
            this.plan = plan;
            this.early = plan.isAlone()
                    ? CompletableFuture.supplyAsync(() -> create(plan), DaemonThreads.executor("akkord-start"))
                    : null;
        }

        ActorSystem<Void> take() {
            CompletableFuture<ActorSystem<Void>> taken = early;
            early = null;
            try {
                return taken == null ? create(plan) : taken.join();
            } catch (CompletionException e) {
                if (e.getCause() instanceof Error error) {
                    throw error;
                }
                throw e.getCause() instanceof RuntimeException cause ? cause : e;
            }
        }

        @Override
        public void close() {
            if (early != null) {
                abandon(take());
            }
        }
    }

    /**
     * Starts an actor system for a node.
     *
     * @throws NodeStartException if its port is taken
     */
    static ActorSystem<Void> create(NodePlan plan) {
        return create(plan, ConfigFactory.empty());
    }

    /** As above, with settings of Akka's that win over the plan's. */
    static ActorSystem<Void> create(NodePlan plan, Config above) {
        RestrictedAccess.requireUnsafe();
        Config config = above.isEmpty() ? plan.config() : above.withFallback(plan.config());
        Endpoint endpoint = Endpoint.of(config);
        boolean isOpen = !plan.isAlone()
                && endpoint.known().port() == 0
                && endpoint.bound().port() == 0;
        PortRange range = isOpen ? plan.settings().transfer().range() : PortRange.ANY;
        try {
            return range.listen(0, port -> start(plan.name(), port == 0 ? config : onPort(config, port)));
        } catch (IOException e) {
            throw new NodeStartException(new LocalEndpointCheck(plan).cannotListen(e), e);
        }
    }

    /** Akka takes long to find out that a port is taken, and logs it as an error. */
    private static Config onPort(Config config, int port) throws IOException {
        LocalEndpointCheck.tryPort(Endpoint.of(config).bound().host(), port);
        return ConfigFactory.parseMap(Map.of(Endpoint.KNOWN_PORT, port, Endpoint.BOUND_PORT, port))
                .withFallback(config);
    }

    private static ActorSystem<Void> start(String name, Config config) throws IOException {
        try {
            Config own = new JacksonBindings(config).withoutJackson();
            ActorSystem<Void> system =
                    ActorSystem.create(Behaviors.empty(), name, GuardedConfigurator.guard(logIfAsked(own)));
            endAfterFatalError(system);
            JacksonSource.ofSettings(config).useIn(system);
            LogFields.node(address(system).toString());
            return system;
        } catch (RuntimeException e) {
            if (e.getClass().getName().startsWith("akka.remote.")) {
                throw new IOException(String.valueOf(e.getMessage()).replaceFirst("(?s).*: ", ""), e);
            }
            throw e;
        }
    }

    private static void endAfterFatalError(ActorSystem<?> system) {
        FatalErrors.firstOf(system).thenAccept(error -> {
            HeapReserve.retry(system::terminate);
            LOG.error("the actor system is ended because of an error in one of its threads", error);
        });
        Stages.whenDone(system.getWhenTerminated(), () -> FatalErrors.forget(system));
    }

    /** Akka itself would log the settings with their passwords. */
    private static Config logIfAsked(Config config) {
        String key = "akka.log-config-on-start";
        if (!config.getBoolean(key)) {
            return config;
        }
        LOG.info("the settings are:\n{}", WrittenSettings.listing(config));
        return config.withValue(key, ConfigValueFactory.fromAnyRef(false));
    }

    /** Joins the coordinators of the plan, or starts a cluster, unless a lease decides that. */
    static MembershipWatch join(ActorSystem<?> system, NodePlan plan) {
        if (plan.isAlone()) {
            return MembershipWatch.alone(plan.needsLease());
        }
        MembershipWatch watch = MembershipWatch.start(system);
        if (!plan.needsLease()) {
            requestMembership(system, plan);
        }
        return watch;
    }

    static void requestMembership(ActorSystem<?> system, NodePlan plan) {
        Cluster cluster = cluster(system);
        if (!plan.joinsOthers() && !plan.needsLease()) {
            cluster.join(cluster.selfAddress());
        } else if (!plan.join().isEmpty()) {
            join(system, plan.join());
        }
    }

    /** Tries these coordinators until one answers, in place of those that were tried before. */
    static void join(ActorSystem<?> system, List<HostPort> coordinators) {

        cluster(system)
                .joinSeedNodes(
                        coordinators.stream().map(at -> address(system, at)).toList());
    }

    /** Runs a hook when the JVM ends, before Akka closes its connections; unless the program ends things in its own order. */
    static Cancellable atExit(ActorSystem<?> system, Runnable hook) {
        if (!Adapter.toClassic(system).settings().JvmShutdownHooks()) {
            return Cancellable.alreadyCancelled();
        }
        return CoordinatedShutdown.get(Adapter.toClassic(system)).addCancellableJvmShutdownHook((Runnable) () -> {
            Interruption.announce();
            hook.run();
        });
    }

    /** The address by which other nodes reach this one. */
    static HostPort address(ActorSystem<?> system) {
        return address(system.address());
    }

    static Address address(ActorSystem<?> system, HostPort node) {
        return new Address(system.address().protocol(), system.name(), node.host(), node.port());
    }

    static HostPort address(Address address) {
        return new HostPort(
                address.getHost().orElse("localhost"), address.getPort().orElse(0));
    }

    /** Leaves the cluster, so that the others need not find out, and ends the system. */
    static void leave(ActorSystem<?> system) {
        CoordinatedShutdown.get(Adapter.toClassic(system)).runAll(CoordinatedShutdown.actorSystemTerminateReason());
        if (!hasEnded(system, END_SECONDS)) {
            abandon(system, 1);
        }
    }

    /** Ends the system at once: what still ran on it would answer a coordinator that its successor is about to join. */
    static void abandon(ActorSystem<?> system) {
        abandon(system, ABANDON_SECONDS);
    }

    /**
     * As above. A system that does not end is not waited for, and its port is taken from it.
     */
    static void abandon(ActorSystem<?> system, int seconds) {
        system.terminate();
        if (!hasEnded(system, seconds)) {
            LOG.warn("the actor system did not terminate within {} s, and is disconnected from its port", seconds);
            Remoting.freePort(system);
        }
    }

    /**
     * Makes sure that a termination finishes which Akka or the program begins, as when the node is downed. It can {@linkplain
     * Remoting#breakOff hang}, and the node would then neither work nor start again.
     */
    static void watchTermination(ActorSystem<?> system) {
        Behavior<Void> watcher = Behaviors.setup(context -> {
            Adapter.watch(context, ((ExtendedActorSystem) Adapter.toClassic(system)).guardian());
            return Behaviors.receive(Void.class)
                    .onSignal(Terminated.class, guardian -> {
                        DaemonThreads.start("akkord-termination", () -> hasEnded(system, TERMINATION_SECONDS));
                        return Behaviors.stopped();
                    })
                    .build();
        });
        system.systemActorOf(watcher, "akkord-termination", Props.empty());
    }

    /** Connections get the time that Akka gives their last messages. */
    private static boolean hasEnded(ActorSystem<?> system, int seconds) {
        long graceMillis = system.settings().config().getDuration(FLUSH_TIMEOUT).toMillis() + LOOK_MILLIS;
        for (long left = seconds * 1000L; left > 0; left -= LOOK_MILLIS) {
            if (endsSoon(system)) {
                return true;
            }
            graceMillis -= Remoting.isEnding(system) ? LOOK_MILLIS : 0;
            if (graceMillis < 0) {
                Remoting.breakOff(system);
            }
        }
        return false;
    }

    private static boolean endsSoon(ActorSystem<?> system) {
        try {
            Stages.detach(system.getWhenTerminated()).get(LOOK_MILLIS, TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException e) {
            return false;
        } catch (ExecutionException e) {
            LOG.warn("the actor system ended with an error", e.getCause());
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    static Cluster cluster(ActorSystem<?> system) {
        return Cluster.get(Adapter.toClassic(system));
    }
}

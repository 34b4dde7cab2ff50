package io.akkord.cluster.node;

import akka.actor.typed.ActorSystem;
import com.typesafe.config.Config;
import io.akkord.api.ClusterUnavailableException;
import io.akkord.api.Results;
import io.akkord.api.internal.concurrent.Delays;
import io.akkord.api.internal.concurrent.Stages;
import io.akkord.cluster.settings.NodePlan;
import io.akkord.cluster.settings.Role;
import io.akkord.persistence.lease.JournalLease;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Whether an actor system that its program made is in a cluster. That is the program's business, but where the settings leave no
 * doubt what it shall join, it is joined to that. Safe for use by several threads.
 */
final class SystemMembership {

    private static final long PATIENCE_SECONDS = 1;

    private final ActorSystem<?> system;
    private final CompletableFuture<Void> up;
    private final Joiner joiner;
    private final Duration joinTimeout;

    /** Waits for the join that Akkord has begun, once {@link #accompany} has been called. */
    private volatile Runnable awaitJoin = () -> {};

    /** Who joins the system to its cluster. */
    private enum Joiner {
        AKKA,
        AKKORD,
        LEASE,
        PROGRAM
    }

    private SystemMembership(ActorSystem<?> system, CompletableFuture<Void> up, Joiner joiner, Duration joinTimeout) {
        this.system = system;
        this.up = up;
        this.joiner = joiner;
        this.joinTimeout = joinTimeout;
    }

    static SystemMembership begin(ActorSystem<?> system, NodePlan plan) {
        Joiner joiner = joiner(plan);
        CompletableFuture<Void> up = MembershipWatch.start(system).up();
        if (joiner == Joiner.AKKORD) {
            ActorSystems.requestMembership(system, plan);
        }
        if (plan.needsLease()) {
            holdLease(system, plan, up);
        }
        return new SystemMembership(system, up, joiner, plan.settings().worker().orphanTimeout());
    }

    private static Joiner joiner(NodePlan plan) {
        Config config = plan.config();
        if (isSet(config, "akka.cluster.seed-nodes") || config.hasPath("akka.management.cluster.bootstrap")) {
            return Joiner.AKKA;
        }
        if (isWholeCluster(plan) || isSet(config, "akkord.join")) {
            return Joiner.AKKORD;
        }
        return plan.needsLease() ? Joiner.LEASE : Joiner.PROGRAM;
    }

    /** An application's actor system cannot be replaced, so it leaves the cluster when it loses its lease. */
    private static void holdLease(ActorSystem<?> system, NodePlan plan, CompletableFuture<Void> up) {
        JournalLease lease = CoordinatorPeers.startLease(system, plan, up, null);
        system.classicSystem().registerOnTermination((Runnable) lease::close);
        lease.lost().minimalCompletionStage().thenAccept(reason -> {
            if (!ActorSystems.cluster(system).isTerminated()) {
                system.log().warn("this coordinator leaves the cluster: {}", reason);
                ActorSystems.cluster(system).down(system.address());
            }
        });
    }

    /** Others learn what node this is, and it compares its checkpoint store with theirs when it is a member. */
    void accompany(Joining joining) {
        joining.introduce(system);
        up.minimalCompletionStage().thenRun(() -> joining.joined(system));
        if (joiner == Joiner.AKKORD || joiner == Joiner.LEASE) {
            CompletableFuture<?> refused = joiner == Joiner.AKKORD ? joining.watch(system, up) : up;
            CompletableFuture<?> over = CompletableFuture.anyOf(up, refused, Stages.detach(system.getWhenTerminated()));
            awaitJoin = () -> await(over, joining);
        }
    }

    private void await(CompletableFuture<?> over, Joining joining) {
        if (!Results.awaitAny(List.of(over), joinTimeout)) {
            throw joining.timedOut();
        }
        Results.await(over);
    }

    /** A coordinator that no other node can find. */
    private static boolean isWholeCluster(NodePlan plan) {
        return plan.is(Role.COORDINATOR) && !plan.canBeFound();
    }

    private static boolean isSet(Config config, String path) {
        return config.hasPath(path) && !List.of().equals(config.getValue(path).unwrapped());
    }

    /**
     * Waits for the join that Akkord has begun, or a moment for one that the program may have begun.
     *
     * @throws ClusterUnavailableException if the system is in no cluster then, and no setting of Akka says that it will be
     */
    void require() {
        if (joiner == Joiner.AKKA || up.isDone()) {
            return;
        }
        awaitJoin.run();
        if (Stages.detach(system.getWhenTerminated()).isDone()) {
            throw new ClusterUnavailableException(
                    "the actor system " + system.name() + " ended before it joined a cluster");
        }
        if (!isUpSoon()) {
            throw new ClusterUnavailableException("the actor system " + system.name() + " is in no cluster. Add to its"
                    + " configuration akkord.join = [\"host:port\"] with the coordinators of a cluster whose actor systems are"
                    + " called " + system.name()
                    + " too, or include required(classpath(\"akkord/local.conf\")) to make it a cluster by itself");
        }
    }

    private boolean isUpSoon() {
        return Delays.completeOnTimeout(up.copy(), null, PATIENCE_SECONDS, TimeUnit.SECONDS)
                .thenApply(waited -> up.isDone())
                .join();
    }
}

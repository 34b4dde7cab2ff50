package io.akkord.cluster.node;

import akka.actor.typed.ActorSystem;
import com.typesafe.config.Config;
import io.akkord.api.ClusterUnavailableException;
import io.akkord.cluster.settings.NodePlan;
import io.akkord.cluster.settings.Role;
import io.akkord.persistence.lease.JournalLease;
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
    private final boolean joinsLater;

    private SystemMembership(ActorSystem<?> system, CompletableFuture<Void> up, boolean joinsLater) {
        this.system = system;
        this.up = up;
        this.joinsLater = joinsLater;
    }

    static SystemMembership begin(ActorSystem<?> system, NodePlan plan) {
        Config config = plan.config();
        boolean joinsLater =
                isSet(config, "akka.cluster.seed-nodes") || config.hasPath("akka.management.cluster.bootstrap");
        CompletableFuture<Void> up = MembershipWatch.start(system).up();
        if (!joinsLater && (isWholeCluster(plan) || isSet(config, "akkord.join"))) {
            ActorSystems.requestMembership(system, plan);
        }
        if (plan.needsLease()) {
            holdLease(system, plan, up);
        }
        return new SystemMembership(system, up, joinsLater);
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
    }

    /** A coordinator that no other node can find. */
    private static boolean isWholeCluster(NodePlan plan) {
        return plan.is(Role.COORDINATOR) && !plan.canBeFound();
    }

    private static boolean isSet(Config config, String path) {
        return config.hasPath(path) && !List.of().equals(config.getValue(path).unwrapped());
    }

    /**
     * Waits a moment for a system that the program joins to a cluster just now.
     *
     * @throws ClusterUnavailableException if it is in none, and no setting says that it will be
     */
    void require() {
        if (!joinsLater && !isUpSoon()) {
            throw new ClusterUnavailableException("the actor system " + system.name() + " is in no cluster. Add to its"
                    + " configuration akkord.join = [\"host:port\"] with the coordinators of a cluster whose actor systems are"
                    + " called " + system.name()
                    + " too, or include \"akkord/local.conf\" to make it a cluster by itself");
        }
    }

    private boolean isUpSoon() {
        return up.copy()
                .completeOnTimeout(null, PATIENCE_SECONDS, TimeUnit.SECONDS)
                .thenApply(waited -> up.isDone())
                .join();
    }
}

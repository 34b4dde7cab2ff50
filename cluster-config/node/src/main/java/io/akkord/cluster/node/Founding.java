package io.akkord.cluster.node;

import akka.actor.typed.ActorSystem;
import akka.cluster.Cluster;
import io.akkord.cluster.settings.NodePlan;
import io.akkord.cluster.settings.Role;
import io.akkord.persistence.postgres.FoundingLock;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * How a coordinator with a shared journal gets into the one cluster over it: it joins the others, or founds the cluster
 * if the database says that nobody else is in one. As long as it is a member it keeps others from founding. Akka's own
 * rule, by which the first of the seed nodes founds when none answers, would give a second cluster whenever that node is
 * cut off. Everything that waits for the database runs on a thread of its own.
 *
 * <p>A node that is in no cluster holds the same lock exclusively for as long as its actors run.
 */
final class Founding implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Founding.class);
    private static final long LOOK_MILLIS = 500;
    private static final int LOOKS_BETWEEN_MESSAGES = 20;
    /** A predecessor that was killed a moment ago may still be known to the database. */
    private static final int LOOKS_UNTIL_REFUSED = 10;

    private final NodePlan plan;
    private final Runnable found;
    private final Runnable displaced;
    private final FoundingLock right;
    private final CompletableFuture<Void> refused = new CompletableFuture<>();
    private final CompletableFuture<Void> closing = new CompletableFuture<>();
    private volatile boolean member;
    private int looks;

    private Founding(NodePlan plan, String self, Runnable found, Runnable displaced) {
        this.plan = plan;
        this.found = found;
        this.displaced = displaced;
        this.right = new FoundingLock(plan.database().orElseThrow(), self);
    }

    /** Whether this node needs it. */
    static boolean isFor(NodePlan plan) {
        return plan.is(Role.COORDINATOR) && plan.database().isPresent();
    }

    /** Begins to look for the cluster, beside Akka's own attempts to join; {@link #member} ends that. */
    static Founding begin(ActorSystem<?> system, NodePlan plan, MembershipWatch membership) {
        Founding founding = plan.isAlone() ? standalone(plan, membership) : inCluster(system, plan);
        Thread thread = new Thread(founding::run, "akkord-founding");
        thread.setDaemon(true);
        thread.start();
        return founding;
    }

    /** The random part tells apart processes with the same id, as in containers. */
    private static Founding standalone(NodePlan plan, MembershipWatch membership) {
        String self = "in process " + ProcessHandle.current().pid() + " (local session "
                + Integer.toHexString(ThreadLocalRandom.current().nextInt()) + ")";
        return new Founding(plan, self, () -> membership.up().complete(null), () -> membership
                .cutOff()
                .complete(null));
    }

    private static Founding inCluster(ActorSystem<?> system, NodePlan plan) {
        Cluster cluster = ActorSystems.cluster(system);
        Runnable found = () -> {
            LOG.info("no other coordinator is running, so this coordinator starts the cluster");
            cluster.join(cluster.selfAddress());
        };
        return new Founding(plan, ActorSystems.address(system).toString(), found, () -> {});
    }

    private void run() {
        do {
            if (!member) {
                look();
            } else if (!plan.isAlone()) {
                right.hold();
            } else if (!right.holdExclusively()) {
                displaced.run();
            }
        } while (!isClosedWithin(LOOK_MILLIS));
        right.close();
    }

    private boolean isClosedWithin(long millis) {
        try {
            closing.get(millis, TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException e) {
            return false;
        } catch (ExecutionException | InterruptedException e) {
            return true;
        }
    }

    private void look() {
        if (right.tryFound()) {
            member = true;
            found.run();
        } else if (looks++ % LOOKS_BETWEEN_MESSAGES == 0) {
            Object whom = plan.discovers() ? "the others" : plan.join();
            LOG.info("waiting to join {}; coordinators that use this journal: {}", whom, others());
        } else if (!plan.joinsOthers() && looks > LOOKS_UNTIL_REFUSED) {
            refused.completeExceptionally(new NodeStartException(
                    "the journal " + plan.database().orElseThrow() + " belongs to a running cluster: " + others()
                            + ". Name its coordinators in akkord.join, the same list on each, or another"
                            + " akkord.journal.postgresql.schema for a cluster of its own. A local session can be joined"
                            + " only if it sets akkord.port",
                    null));
        }
    }

    private String others() {
        return right.holders().orElse("nodes that the database cannot identify");
    }

    /** Fails if the node is to be a cluster of its own, and there is one already. */
    CompletableFuture<Void> refused() {
        return refused;
    }

    /** The node is a member: from now on nobody else may found. */
    void member() {
        member = true;
    }

    /** The node is no member any more. */
    @Override
    public void close() {
        closing.complete(null);
        right.close();
    }
}

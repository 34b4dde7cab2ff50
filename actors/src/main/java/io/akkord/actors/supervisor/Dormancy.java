package io.akkord.actors.supervisor;

import io.akkord.api.GraphId;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.supervisor.GraphScheduler;
import java.time.Duration;

/**
 * Whether a supervisor only answers questions, without a life of its own: its graph is passivated, or an ended program has left it
 * behind and nobody wants it yet.
 */
final class Dormancy {

    /** Of a passivated graph nothing has to be at hand. */
    private static final Duration LINGER = Duration.ofMillis(500);

    private final GraphId id;
    private final GraphScheduler scheduler;
    private final AbandonedGraphs leftovers;
    private boolean dormant;

    Dormancy(GraphId id, GraphScheduler scheduler, AbandonedGraphs leftovers) {
        this.id = id;
        this.scheduler = scheduler;
        this.leftovers = leftovers;
    }

    /** Whether the supervisor begins so. */
    boolean begins() {
        boolean isLeft = scheduler.isBegun() && !scheduler.isEnded() && leftovers.isWaiting(id.value());
        if (isLeft) {
            scheduler.pauseDispatch(AbandonedGraphs.PAUSE);
        }
        if (!scheduler.isBegun() || scheduler.isEnded()) {
            leftovers.begins(id.value());
        }
        dormant = isLeft || isPassivated();
        return dormant;
    }

    boolean isDormant() {
        return dormant;
    }

    private boolean isPassivated() {
        return scheduler.passivation().wakeMillis().isPresent();
    }

    /** Whether this supervisor has had a life, and has ended it by passivating the graph. */
    boolean hasPassivated() {
        return !dormant && isPassivated();
    }

    boolean hasLingered(long nanosSinceAsked) {
        return isPassivated() && nanosSinceAsked > LINGER.toNanos();
    }

    /** Whether a life begins with this command. */
    boolean endsWith(GraphCommand command) {
        if (!dormant || !wantsGraph(command)) {
            return false;
        }
        dormant = false;
        leftovers.want(id.value());
        scheduler.pauseDispatch("");
        return true;
    }

    /** Who only looks, or belongs to the actor itself, wants nothing of the graph. */
    private boolean wantsGraph(GraphCommand command) {
        if (command instanceof GraphCommand.WakeGraph) {
            return scheduler.passivation().wakeMillis().orElse(0L) <= System.currentTimeMillis();
        }
        return !(command instanceof GraphCommand.Local
                || command instanceof GraphCommand.GetStatus
                || command instanceof GraphCommand.DescribeGraph
                || command instanceof GraphCommand.GetProgram
                || command instanceof GraphCommand.GetOutputs
                || command instanceof GraphCommand.GetListing
                || command instanceof GraphCommand.GetExposed
                || command instanceof GraphCommand.GetTasks
                || command instanceof GraphCommand.GetPending
                || command instanceof GraphCommand.NameTasks
                || command instanceof GraphCommand.ExplainTask
                || command instanceof GraphCommand.PruneGraph);
    }
}

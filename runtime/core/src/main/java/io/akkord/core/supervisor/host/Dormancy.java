package io.akkord.core.supervisor.host;

import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.supervisor.GraphScheduler;
import java.time.Duration;
import java.util.Optional;

/**
 * A dormant supervisor only answers questions, and begins no epoch. Its graph is passivated, or was left by an earlier program and
 * has not been asked for yet.
 */
final class Dormancy {
    private static final Duration LINGER = Duration.ofMillis(500);

    private final GraphContext graph;
    private final GraphScheduler scheduler;
    private boolean isDormant;

    Dormancy(GraphContext graph) {
        this.graph = graph;
        this.scheduler = graph.scheduler();
    }

    /** Decides whether the supervisor starts as a dormant one. */
    boolean begins() {
        Optional<String> pause = Optional.empty();
        if (scheduler.isBegun() && !scheduler.isEnded()) {
            pause = graph.host().resumption().pauseOf(graph.id().value());
        } else {
            graph.host().resumption().begins(graph.id().value());
        }
        pause.ifPresent(scheduler::pauseDispatch);
        isDormant = pause.isPresent() || (isPassivated() && !scheduler.knowsLoss());
        return isDormant;
    }

    boolean isDormant() {
        return isDormant;
    }

    private boolean isPassivated() {
        return scheduler.passivation().wakeMillis().isPresent();
    }

    /** Whether this supervisor has ended its own epoch by passivating the graph. */
    boolean hasPassivated() {
        return !isDormant && isPassivated();
    }

    boolean hasLingered(long nanosSinceQuestion) {
        return isPassivated() && nanosSinceQuestion > LINGER.toNanos();
    }

    /** Decides whether this command wakes the supervisor. */
    boolean endsWith(GraphCommand command) {
        if (!isDormant || !wantsGraph(command)) {
            return false;
        }
        isDormant = false;
        graph.host().resumption().want(graph.id().value());
        scheduler.pauseDispatch("");
        return true;
    }

    private boolean wantsGraph(GraphCommand command) {
        return switch (command) {
            case GraphCommand.Local _, GraphCommand.Question _, GraphCommand.Report _, GraphCommand.PruneGraph _ ->
                false;
            case GraphCommand.WakeGraph _ ->
                scheduler.passivation().wakeMillis().orElse(0L) <= graph.wallMillis()
                        || graph.state().schedule().isAheadOf(graph.wallMillis());
            case GraphCommand.SignalWithStart _,
                    GraphCommand.WorkerFrame _,
                    GraphCommand.Submission _,
                    GraphCommand.Subscription _,
                    GraphCommand.Intervention _,
                    GraphCommand.OfTask _,
                    GraphCommand.OfWait _,
                    GraphCommand.OfSchedule _ -> true;
        };
    }
}

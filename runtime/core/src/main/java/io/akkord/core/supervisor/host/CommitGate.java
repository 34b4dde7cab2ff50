package io.akkord.core.supervisor.host;

import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.LocalWorkerFrame;
import io.akkord.core.space.SpaceLevel;
import io.akkord.core.supervisor.Decision;
import io.akkord.core.supervisor.RunAhead;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphState;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.core.time.Timers;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Keeps uncommitted events from being seen outside. While the state is ahead of the journal, only the commands that are listed here
 * are handled, and any other one has the events committed first. The gate also holds the events that {@link RunAhead} allows.
 */
final class CommitGate {
    private final SupervisorHost host;
    private final GraphView state;
    private final RunAhead ahead;
    private long committedEvent;
    private Timers.@Nullable Timer deadline;

    /** Applies the events that an earlier supervisor has left to a state that has just been replayed. */
    CommitGate(GraphState replayed, SupervisorHost host) {
        this.host = host;
        this.state = replayed.view();
        this.ahead = new RunAhead(state);
        this.committedEvent = state.eventNumber();
        List<GraphEvent> inherited = host.heldEvents().inherit();
        inherited.forEach(replayed::apply);
        ahead.hold(inherited);
    }

    boolean isCommitted() {
        return state.eventNumber() == committedEvent;
    }

    /** On a full disk only held events are committed, from its reserve, because a worker already relies on them. */
    boolean needsCommitBefore(GraphCommand command) {
        if (isCommitted() || hasNoReply(command)) {
            return false;
        }
        return host.space().isAtLeast(SpaceLevel.NO_WRITES) ? ahead.isHolding() : !sharesCommit(command);
    }

    private static boolean hasNoReply(GraphCommand command) {
        return switch (command) {
            case SupervisorMessage.Decide _,
                    LocalWorkerFrame _,
                    GraphCommand.WorkerFrame _,
                    SupervisorMessage.ExternalReply _ -> true;
            case GraphCommand.WakeGraph _, GraphCommand.PruneGraph _, GraphCommand.OfClient _, GraphCommand.Local _ ->
                false;
        };
    }

    /** The replies to these commands are held until the next commit. */
    private static boolean sharesCommit(GraphCommand command) {
        return switch (command) {
            case GraphCommand.GetResult _,
                    GraphCommand.SubmitPart _,
                    GraphCommand.SubmitGraph _,
                    GraphCommand.ExtendGraph _,
                    GraphCommand.SendSignal _,
                    GraphCommand.CancelTask _ -> true;
            case GraphCommand.SealGraph _,
                    GraphCommand.WatchGraph _,
                    GraphCommand.RetryTask _,
                    GraphCommand.GetTask _,
                    GraphCommand.SignalPart _,
                    GraphCommand.GetStored _,
                    GraphCommand.SignalWithStart _,
                    GraphCommand.WorkerFrame _,
                    GraphCommand.WakeGraph _,
                    GraphCommand.PruneGraph _,
                    GraphCommand.Question _,
                    GraphCommand.Report _,
                    GraphCommand.Intervention _,
                    GraphCommand.OfSchedule _,
                    GraphCommand.Local _ -> false;
        };
    }

    /** Holds the events of a decision if it may be carried out without a commit. */
    boolean holds(Decision decision) {
        boolean holds = (ahead.isHolding() || !decision.events().isEmpty())
                && host.heldEvents().mayHold()
                && ahead.allows(decision)
                && !host.space().isAtLeast(SpaceLevel.NO_DISPATCH)
                && host.heldEvents().hold(decision.events(), committedEvent == 0);
        if (holds) {
            ahead.hold(decision.events());
            if (deadline == null) {
                // The action need not do anything, since it cannot pass this gate without a commit.
                deadline = host.timers().after(RunAhead.LIMIT, () -> {});
            }
        }
        return holds;
    }

    /** Returns the decision as it has to be committed. */
    Decision withHeld(Decision decision) {
        if (deadline != null) {
            deadline.cancel();
            deadline = null;
        }
        return ahead.withHeld(decision);
    }

    void committed(List<GraphEvent> events) {
        ahead.committed();
        host.heldEvents().committed();
        committedEvent = state.eventNumber();
        host.history().recorded(events, committedEvent - events.size() + 1);
    }

    void stop() {
        host.heldEvents().leave(ahead.held());
    }
}

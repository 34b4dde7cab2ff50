package io.akkord.actors.supervisor;

import akka.actor.Cancellable;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.ActorContext;
import io.akkord.actors.entity.UncommittedEvents;
import io.akkord.actors.inline.InlineResults;
import io.akkord.actors.membership.Addresses;
import io.akkord.api.GraphId;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.LocalWorkerFrame;
import io.akkord.core.space.SpaceLevel;
import io.akkord.core.supervisor.RunAhead;
import io.akkord.core.supervisor.decision.Decision;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphState;
import io.akkord.persistence.chain.ChainPosition;
import io.akkord.persistence.chain.ChainedJournal;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Keeps uncommitted events from being seen outside. Every command passes this gate. While the state is ahead of the journal, only the
 * commands that are listed here are handled; any other one has the events committed first. It also holds the events of the decisions
 * that {@link RunAhead} allows. For the supervisor's thread.
 */
final class CommitGate {

    /** The events have been held for long enough, or a request waits for their commit. */
    record Due() implements GraphCommand.Local {}

    private final ActorContext<GraphCommand> context;
    private final Environment environment;
    private final GraphId id;
    private final GraphState state;
    private final ChainedJournal<?> journal;
    private final InlineResults inline;
    private final RunAhead ahead;
    private final List<ChainPosition> attempts = new ArrayList<>();
    private ChainPosition committed;
    private long committedEvent;
    private boolean isCounted;
    private @Nullable Cancellable deadline;

    /** For a state that has just been replayed, to which it applies the events that its predecessor held. */
    CommitGate(
            ActorContext<GraphCommand> context,
            Environment environment,
            GraphId id,
            GraphState state,
            ChainedJournal<?> journal,
            InlineResults inline) {
        this.context = context;
        this.environment = environment;
        this.id = id;
        this.state = state;
        this.journal = journal;
        this.inline = inline;
        this.ahead = new RunAhead(state.view());
        this.committed = journal.head();
        this.committedEvent = state.view().eventNumber();
        environment.uncommitted().remove(id).ifPresent(this::inherit);
    }

    /** Applies the events that an earlier supervisor of this process could not commit, if the history still ends before them. */
    private void inherit(UncommittedEvents.Entry left) {
        if (left.after().equals(committed)) {
            attempts.addAll(left.attempts());
            left.events().forEach(state::apply);
            ahead.hold(left.events());
        } else if (left.attempts().contains(committed)) {
            environment.uncommitted().committed(id);
        } else {
            context.getLog().warn("graph {}: its history has changed, so its uncommitted results are dropped", id);
            environment.uncommitted().lost(id);
        }
    }

    /** Whether a command may be handled now. Those that pass in any case have no answer, or {@link ClientRequests} delays it. */
    boolean admits(GraphCommand command) {
        return state.view().eventNumber() == committedEvent
                || isOfWork(command)
                || (sharesCommit(command) && !environment.space().isAtLeast(SpaceLevel.NO_WRITES));
    }

    private static boolean isOfWork(GraphCommand command) {
        return command instanceof SupervisorMessage.Decide
                || command instanceof LocalWorkerFrame
                || command instanceof GraphCommand.WorkerFrame
                || command instanceof SupervisorMessage.ErrandDone;
    }

    private static boolean sharesCommit(GraphCommand command) {
        return command instanceof GraphCommand.GetResult
                || command instanceof GraphCommand.SubmitPart
                || command instanceof GraphCommand.SubmitGraph
                || command instanceof GraphCommand.ExtendGraph
                || command instanceof GraphCommand.SendSignal
                || command instanceof GraphCommand.CancelTask;
    }

    /** The disk's reserve is enough for held events, which a worker already relies on. */
    boolean mayCommit() {
        return ahead.isHolding() || !environment.space().isAtLeast(SpaceLevel.NO_WRITES);
    }

    /** Holds the events of a decision if it may be carried out without a commit. */
    boolean holds(Decision decision) {
        boolean holds = (ahead.isHolding() || !decision.events().isEmpty())
                && attempts.isEmpty()
                && Addresses.isAlone(context.getSystem())
                && ahead.allows(decision)
                && !environment.space().isAtLeast(SpaceLevel.NO_DISPATCH)
                && (isCounted || beginHolding());
        if (holds) {
            isCounted = true;
            ahead.hold(decision.events());
            if (deadline == null) {
                deadline = context.scheduleOnce(RunAhead.LIMIT, context.getSelf(), new Due());
            }
        }
        return holds;
    }

    private boolean beginHolding() {
        ActorRef<GraphCommand> self = context.getSelf();
        return environment.uncommitted().beginHolding(id, committedEvent == 0, () -> self.tell(new Due()));
    }

    /** The decision as it has to be committed. */
    Decision withHeld(Decision decision) {
        cancelDeadline();
        return ahead.withHeld(decision);
    }

    /** The journal has confirmed these events. */
    void committed(List<GraphEvent> events) {
        ahead.committed();
        attempts.clear();
        environment.uncommitted().committed(id);
        endHolding();
        inline.recorded(events, committed.number() + 1);
        committed = journal.head();
        committedEvent = state.view().eventNumber();
    }

    /** Leaves the held events to the next supervisor. */
    void stop() {
        endHolding();
        cancelDeadline();
        if (ahead.isHolding()) {
            attempts.add(journal.head());
            environment
                    .uncommitted()
                    .put(id, new UncommittedEvents.Entry(committed, ahead.held(), List.copyOf(attempts)));
        }
    }

    private void endHolding() {
        if (isCounted) {
            isCounted = false;
            environment.uncommitted().endHolding();
        }
    }

    private void cancelDeadline() {
        if (deadline != null) {
            deadline.cancel();
            deadline = null;
        }
    }
}

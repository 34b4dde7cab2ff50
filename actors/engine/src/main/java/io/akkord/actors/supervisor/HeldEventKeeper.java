package io.akkord.actors.supervisor;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.ActorContext;
import io.akkord.actors.entity.UncommittedEvents;
import io.akkord.actors.membership.Addresses;
import io.akkord.api.GraphId;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.host.HeldEvents;
import io.akkord.core.supervisor.host.SupervisorMessage;
import io.akkord.persistence.chain.ChainPosition;
import io.akkord.persistence.chain.ChainedJournal;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes a graph's held events from one supervisor of this process to the next. For the supervisor's thread. */
final class HeldEventKeeper implements HeldEvents {
    private static final Logger LOG = LoggerFactory.getLogger(HeldEventKeeper.class);

    private final ActorContext<GraphCommand> context;
    private final UncommittedEvents uncommitted;
    private final GraphId id;
    private final ChainedJournal<?> journal;
    private final List<ChainPosition> attempts = new ArrayList<>();
    private ChainPosition committed;
    private boolean isCounted;

    HeldEventKeeper(
            ActorContext<GraphCommand> context, UncommittedEvents uncommitted, GraphId id, ChainedJournal<?> journal) {
        this.context = context;
        this.uncommitted = uncommitted;
        this.id = id;
        this.journal = journal;
        this.committed = journal.head();
    }

    @Override
    public List<GraphEvent> inherit() {
        return uncommitted.remove(id).map(this::stillValid).orElse(List.of());
    }

    /** The events count only if the history still ends right before them. */
    private List<GraphEvent> stillValid(UncommittedEvents.Entry left) {
        if (left.after().equals(committed)) {
            attempts.addAll(left.attempts());
            return left.events();
        }
        if (left.attempts().contains(committed)) {
            uncommitted.committed(id);
        } else {
            LOG.warn("graph {}: its history has changed, so its uncommitted results are dropped", id);
            uncommitted.lost(id);
        }
        return List.of();
    }

    @Override
    public boolean mayHold() {
        return attempts.isEmpty() && Addresses.isAlone(context.getSystem());
    }

    @Override
    public boolean hold(List<GraphEvent> events, boolean isNew) {
        ActorRef<GraphCommand> self = context.getSelf();
        isCounted =
                isCounted || uncommitted.beginHolding(id, isNew, () -> self.tell(new SupervisorMessage.CommitDue()));
        return isCounted;
    }

    @Override
    public void committed() {
        attempts.clear();
        uncommitted.committed(id);
        endHolding();
        committed = journal.head();
    }

    @Override
    public void leave(List<GraphEvent> events) {
        endHolding();
        if (!events.isEmpty()) {
            attempts.add(journal.head());
            uncommitted.put(id, new UncommittedEvents.Entry(committed, events, List.copyOf(attempts)));
        }
    }

    private void endHolding() {
        if (isCounted) {
            isCounted = false;
            uncommitted.endHolding();
        }
    }
}

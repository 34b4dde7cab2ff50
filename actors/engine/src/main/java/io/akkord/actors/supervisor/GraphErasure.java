package io.akkord.actors.supervisor;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.ActorContext;
import io.akkord.actors.entity.CheckpointOperations;
import io.akkord.actors.entity.HistoryEraser;
import io.akkord.actors.index.IndexEntry;
import io.akkord.actors.serialization.ActorRecipient;
import io.akkord.api.GraphId;
import io.akkord.core.protocol.CatalogueCommand;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.supervisor.Stragglers;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphState;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.persistence.chain.ChainedJournal;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes everything of a graph that was given up, if the disk is too full for the {@code GraphPruner} or its work was broken off:
 * stored results, snapshots, and all events but the one that says so,
 * which is the last; the index may take that one too. Whatever is broken off is done again in the next life. Meanwhile the graph answers nobody. For the
 * supervisor's thread.
 */
final class GraphErasure {
    private static final Logger LOG = LoggerFactory.getLogger(GraphErasure.class);

    private record Erased(boolean success) implements GraphCommand.Local {}

    private final ActorContext<GraphCommand> context;
    private final GraphId id;
    private final ChainedJournal<?> journal;
    private final CheckpointOperations chores;
    private final SupersededEpochs lives;
    private final IndexEntry entry;
    private final List<ActorRef<CatalogueCommand>> waiting = new ArrayList<>();
    private boolean begun;
    private long reinstatedLife;
    private boolean leavesNoEvent;
    private long epoch;

    GraphErasure(
            ActorContext<GraphCommand> context,
            GraphId id,
            ChainedJournal<?> journal,
            Environment environment,
            IndexEntry entry) {
        this.context = context;
        this.id = id;
        this.journal = journal;
        this.chores = environment.chores();
        this.lives = environment.lives();
        this.entry = entry;
    }

    boolean isBegun() {
        return begun;
    }

    /** Begins; the last event of the journal is the one that stays. The supervisor is told {@code Erased}. */
    void begin(GraphView state) {
        begun = true;
        epoch = state.epoch();
        // The last event tells the next graph of the name which epoch workers may still know.
        leavesNoEvent = !Stragglers.mayHoldGraph(state);
        long retiring = Stragglers.mayExist(state) ? state.life() : 0;
        ActorRef<Boolean> told = context.messageAdapter(Boolean.class, Erased::new);
        long last = journal.head().number();
        HistoryEraser.Order order = new HistoryEraser.Order(
                GraphSupervisor.persistenceId(id.value()).id(), last, last - 1, () -> {
                    chores.store().retire(id, retiring);
                    chores.store().delete(id);
                });
        HistoryEraser.begin(context, order, told, chores.dispatcher());
    }

    /** Takes what comes while it is under way; true if it is over, and the supervisor ends. */
    boolean take(GraphCommand command) {
        if (command instanceof GraphCommand.PruneGraph prune) {
            waiting.add(ActorRecipient.refOf(prune.replyTo()));
        }
        if (command instanceof Erased erased && erased.success()) {
            journal.forgetMark();
            lives.erased(id.value(), epoch);
            entry.erased(journal.head().number(), leavesNoEvent);
            LOG.info("graph {} was deleted", id);
            tellGone();
        }
        return command instanceof Erased;
    }

    /** Workers may not have forgotten a graph of this name that was deleted a moment ago, so the next one has later epochs. */
    void continueEpochs(GraphState state) {
        if (journal.head().number() == 0) {
            lives.erasedEpoch(id.value()).ifPresent(last -> state.apply(new GraphEvent.GraphPruned(0, last, 0)));
        }
    }

    /** Before tasks are dispatched: an incarnation that was deleted may be back, after an import or a restore. */
    void undoRetirement(GraphView state) {
        // After lost commits, any further run may repeat one that a directory or bucket still marks as retired.
        boolean mayBeRetired = reinstatedLife == 0 || !state.timeline().isFirst();
        if (mayBeRetired && state.life() != reinstatedLife && state.isSubmitted() && !state.isEnded()) {
            reinstatedLife = state.life();
            long life = state.life();
            if (life != 0) {
                chores.tidy(id, () -> chores.store().reinstate(id, life));
            }
        }
    }

    /** For a graph of which only the tombstone is left: a deletion that was broken off may have left its state too. */
    void dropState() {
        if (journal.head().number() > 0) {
            entry.erased(journal.head().number(), false);
        }
    }

    /** Tells that there is nothing of the graph. */
    void tellGone(ActorRef<CatalogueCommand> catalogue) {
        catalogue.tell(new CatalogueCommand.GraphGone(id.value()));
    }

    private void tellGone() {
        waiting.forEach(this::tellGone);
    }
}

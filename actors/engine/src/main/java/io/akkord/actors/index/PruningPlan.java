package io.akkord.actors.index;

import io.akkord.actors.node.NodeSettings;
import io.akkord.api.GraphId;
import io.akkord.core.name.NameRecord;
import io.akkord.core.supervisor.Stragglers;
import io.akkord.core.supervisor.TaskResult;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.persistence.chain.Chain;
import io.akkord.persistence.chain.ChainPosition;
import io.akkord.persistence.chain.JournalRecordSerializer;
import io.akkord.persistence.index.IndexCodec;
import io.akkord.persistence.schema.GraphEventSchema;
import io.akkord.persistence.store.GraphHistories;
import io.akkord.persistence.store.JournalEntry;
import io.akkord.persistence.store.StoredName;
import io.akkord.persistence.store.Tombstone;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Everything that is needed to prune one graph, so that its state need not be kept meanwhile.
 *
 * @param retiring the incarnation whose attempts may still run; 0 if there is none
 * @param epoch the last epoch of the graph
 */
record PruningPlan(Tombstone tombstone, long retiring, long epoch) {

    /**
     * Plans for a graph that has ended. The state is not used after this returns.
     *
     * @param head the last event, which the state includes
     * @param values reads inline results by their places
     */
    static CompletionStage<PruningPlan> of(
            GraphId id,
            GraphView state,
            ChainPosition head,
            NodeSettings settings,
            Function<Collection<TaskResult.InJournal>, CompletionStage<Map<Integer, byte[]>>> values) {
        long now = System.currentTimeMillis();
        long epoch = state.epoch();
        long retiring = Stragglers.mayExist(state) ? state.life() : 0;
        // The tombstone tells the next graph of the name which epoch workers may still know. It also overrules a
        // snapshot that a coordinator stores late, after it was cut off.
        boolean stays = Stragglers.mayHoldGraph(state)
                || (settings.storage().backend().isShared()
                        && head.number() >= settings.coordinator().snapshotEvery());
        JournalEntry event = tombstone(id, head, new GraphEvent.GraphPruned(head.number() + 1, epoch, now));
        CompletionStage<Optional<StoredName>> name = CompletableFuture.completedStage(Optional.empty());
        if (NameRecord.isDue(id, state, settings.coordinator().retention(), now)) {
            NameRecord.Draft draft = NameRecord.draft(id, state);
            name = values.apply(draft.wanted().values())
                    .thenApply(found -> Optional.of(IndexCodec.encode(draft.with(found))));
        }
        return name.thenApply(record -> new PruningPlan(new Tombstone(id, event, record, stays), retiring, epoch));
    }

    /** Its writer is a new one, because Akka refuses a history to which an earlier writer returns. */
    private static JournalEntry tombstone(GraphId id, ChainPosition head, GraphEvent.GraphPruned event) {
        Chain chain = new Chain(GraphHistories.idOf(id), null);
        chain.startAt(head);
        chain.endReplay(head.number());
        return new JournalEntry(
                event.number(),
                JournalRecordSerializer.IDENTIFIER,
                chain.append(GraphEventSchema.INSTANCE.encode(event)).bytes(),
                UUID.randomUUID().toString(),
                event.wallMillis());
    }

    GraphId graph() {
        return tombstone.graph();
    }
}

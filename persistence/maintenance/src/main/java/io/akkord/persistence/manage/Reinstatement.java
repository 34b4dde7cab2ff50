package io.akkord.persistence.manage;

import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphState;
import io.akkord.execution.checkpoint.CheckpointStore;
import io.akkord.persistence.replay.HistoryVerifier;
import io.akkord.persistence.schema.GraphEventSchema;
import io.akkord.persistence.store.GraphHistories;
import io.akkord.persistence.store.JournalEntry;
import io.akkord.persistence.store.Series;

/**
 * Lets an unfinished graph that was deleted store results again when it is imported or restored. Its supervisor does so too, but does not
 * wait for a database or a bucket, so its first task could come too early.
 */
final class Reinstatement {

    private Reinstatement() {}

    static void of(String history, Series<JournalEntry> events, CheckpointStore store) {
        if (!store.isRemote()) {
            return;
        }
        GraphState state = new GraphState();
        HistoryVerifier<GraphEvent> verifier = new HistoryVerifier<>(history, GraphEventSchema.INSTANCE, null);
        events.forEach(entry -> verifier.next(entry).ifPresent(stored -> state.apply(stored.event())));
        if (state.view().isSubmitted() && !state.view().isEnded()) {
            store.reinstate(GraphHistories.graphOf(history), state.view().life());
        }
    }
}

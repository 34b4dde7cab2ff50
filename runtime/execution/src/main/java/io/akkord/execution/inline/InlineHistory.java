package io.akkord.execution.inline;

import io.akkord.api.GraphId;
import io.akkord.api.internal.Surroundings;
import io.akkord.core.supervisor.event.InlineBatch;
import io.akkord.core.supervisor.host.GraphHistory;
import io.akkord.core.supervisor.host.StoreAnswer;
import io.akkord.execution.inline.store.MemoryJournal;
import java.io.IOException;
import java.util.Map;
import java.util.function.Consumer;

/** A graph's events in the journal of an inline cluster. */
record InlineHistory(MemoryJournal journal, GraphId id) implements GraphHistory {
    @Override
    public void readResults(int[] tasks, long[] events, Consumer<StoreAnswer<Map<Integer, byte[]>>> answer) {
        try {
            answer.accept(Surroundings.read(
                    InlineCluster.JOURNAL,
                    () -> "reading a result of " + id,
                    () -> GraphHistory.collect(tasks, events, event -> InlineBatch.of(journal.event(id, event)))));
        } catch (IOException unavailable) {
            answer.accept(new StoreAnswer.Unknown<>(String.valueOf(unavailable.getMessage())));
        }
    }

    @Override
    public void deleteBefore(long event) {
        journal.cutBefore(id, event);
    }
}

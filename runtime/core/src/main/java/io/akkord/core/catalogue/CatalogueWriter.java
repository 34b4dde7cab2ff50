package io.akkord.core.catalogue;

import io.akkord.core.space.RetentionPolicy;
import java.util.ArrayList;
import java.util.List;

/** Collects the events for the catalogue's own history, writes them together, and compacts that history. */
final class CatalogueWriter {
    /** The number of ended graphs that are remembered if no history is ever pruned. */
    static final int CLOSED_KEPT = 1000;

    /** A catalogue writes rarely, so each of its events keeps a whole page of a database index from being reused. */
    private static final int EVENTS_UNTIL_COMPACTION = 100;

    /** Replaying one event takes about as long as reading this many graphs of a compacted history. */
    private static final int GRAPHS_PER_EVENT = 16;

    private final CatalogueState state;
    private final RetentionPolicy retention;
    private final CatalogueHost host;
    private final QuotaAccounting quotas;

    CatalogueWriter(CatalogueState state, RetentionPolicy retention, CatalogueHost host, QuotaAccounting quotas) {
        this.state = state;
        this.retention = retention;
        this.host = host;
        this.quotas = quotas;
    }

    /** Writes the events, followed by the new charges against quotas. */
    void write(List<CatalogueEvent> changes, Runnable then) {
        List<CatalogueEvent> events = new ArrayList<>(changes);
        events.addAll(quotas.takeEvents());
        if (events.isEmpty()) {
            then.run();
        } else if (state.eventsSinceRestated() < eventsUntilCompaction()) {
            host.record(events, false, then);
        } else {
            events.forEach(state::apply);
            compact(then);
        }
    }

    /** Records that the index is complete, and drops the graphs from the history if it has any. */
    void switchToIndex(long wallMillis, boolean hasRecordedGraphs) {
        CatalogueEvent indexed = new CatalogueEvent.CatalogueIndexed(wallMillis);
        state.note(indexed);
        if (hasRecordedGraphs) {
            compact(() -> {});
        } else {
            host.record(List.of(indexed), false, () -> {});
        }
    }

    private int eventsUntilCompaction() {
        return Math.max(EVENTS_UNTIL_COMPACTION, state.size() / GRAPHS_PER_EVENT);
    }

    private void compact(Runnable then) {
        host.record(state.restated(retention.keepsEveryHistory() ? CLOSED_KEPT : Integer.MAX_VALUE), true, then);
    }
}

package io.akkord.persistence.index;

import io.akkord.api.internal.StandingGraphs;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.persistence.chain.JournalRecord;
import io.akkord.persistence.chain.RecordDecoder;
import io.akkord.persistence.schema.GraphEventSchema;
import io.akkord.persistence.schema.SchemaException;
import io.akkord.persistence.store.IndexedState;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Derives the state of a graph from the records of its history. The journal plugins, the migration and the tools all
 * use these rules, so the index is a function of the histories. Only {@code GraphCompleted} is decoded; of other records
 * the type is enough.
 */
public final class IndexedStates {

    private static final String ENDS = "GraphCompleted";
    private static final String DELETES = "GraphPruned";
    private static final Set<String> OPENS = Set.of("GraphSubmitted", "GraphResumed");

    /** Only an open graph records these. Compaction may have deleted the event that opened it. */
    private static final Set<String> WHILE_OPEN = Set.of("GraphPassivated", "ResultsCarried");

    /** The types of all records that {@linkplain #shownBy show} a state. */
    public static final List<String> TYPES = Stream.of(Set.of(ENDS, DELETES), OPENS, WHILE_OPEN)
            .flatMap(Set::stream)
            .sorted()
            .toList();

    private IndexedStates() {}

    /** The state that a graph enters with this record; empty if its state does not change. */
    public static Optional<IndexedState> enteredWith(JournalRecord record) {
        String type = record.type();
        if (type.equals(ENDS)) {
            return Optional.of(ended(record));
        }
        if (type.equals(DELETES)) {
            return Optional.of(IndexedState.DELETED);
        }
        return OPENS.contains(type) ? Optional.of(IndexedState.OPEN) : Optional.empty();
    }

    /** A graph whose end cannot be read counts as open: it is never pruned, and its supervisor reports the damage. */
    private static IndexedState ended(JournalRecord record) {
        try {
            GraphEvent.GraphCompleted end =
                    (GraphEvent.GraphCompleted) RecordDecoder.decode(record, GraphEventSchema.INSTANCE);
            return new IndexedState(end.outcome().name(), end.wallMillis());
        } catch (SchemaException damaged) {
            return IndexedState.OPEN;
        }
    }

    /** The state in which a graph is after this record; empty if the record does not show it. */
    public static Optional<IndexedState> shownBy(JournalRecord record) {
        return WHILE_OPEN.contains(record.type()) ? Optional.of(IndexedState.OPEN) : enteredWith(record);
    }

    /**
     * The state to store for a history that is indexed afterwards.
     *
     * @param last what the last record shows that shows anything
     * @param isFirst whether no earlier record is stored; a tombstone then has nothing left to delete
     * @param usedMillis when the graph counts as used if it is a scattered value, because its history does not say
     */
    public static Optional<IndexedState> derived(String key, IndexedState last, boolean isFirst, long usedMillis) {
        if (isFirst && last.equals(IndexedState.DELETED)) {
            return Optional.empty();
        }
        return Optional.of(StandingGraphs.isScattered(key) ? last.usedAt(usedMillis) : last);
    }

    /** Follows one history from its first stored record on. For one thread. */
    public static final class Tracker {

        private Optional<IndexedState> last = Optional.empty();
        private boolean wasFirst;
        private boolean isFirst = true;

        public void next(JournalRecord record) {
            Optional<IndexedState> shown = shownBy(record);
            if (shown.isPresent()) {
                last = shown;
                wasFirst = isFirst;
            }
            isFirst = false;
        }

        /** See {@link #derived}; empty if the graph was never submitted, or nothing is left of it. */
        public Optional<IndexedState> state(String key, long usedMillis) {
            return last.flatMap(state -> derived(key, state, wasFirst, usedMillis));
        }
    }
}

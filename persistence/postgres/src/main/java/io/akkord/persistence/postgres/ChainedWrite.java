package io.akkord.persistence.postgres;

import akka.persistence.AtomicWrite;
import akka.persistence.PersistentRepr;
import io.akkord.persistence.chain.ChainPosition;
import io.akkord.persistence.chain.JournalRecord;
import io.akkord.persistence.index.IndexedStates;
import io.akkord.persistence.store.GraphHistories;
import io.akkord.persistence.store.IndexedState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Records of one history that are written atomically.
 *
 * @param first the sequence number of the first record
 * @param writer identifies the entity that writes, and is another one after each replay
 * @param records in the order of their numbers; not empty
 */
public record ChainedWrite(String persistenceId, long first, String writer, List<JournalRecord> records) {

    /** @throws ClassCastException if an event is not a {@link JournalRecord} */
    public static ChainedWrite of(AtomicWrite write) {
        List<JournalRecord> records = new ArrayList<>(write.size());
        for (PersistentRepr event : CollectionConverters.asJava(write.payload())) {
            records.add((JournalRecord) event.payload());
        }
        return new ChainedWrite(
                write.persistenceId(),
                write.lowestSequenceNr(),
                write.payload().head().writerUuid(),
                records);
    }

    boolean beginsHistory() {
        return first == 1;
    }

    /** The key of the graph in the index; empty if this is the history of something else. */
    String graph() {
        return GraphHistories.isGraph(persistenceId) ? GraphHistories.keyOf(persistenceId) : "";
    }

    /** The state that a graph enters with these records; empty if none changes. */
    Optional<IndexedState> state() {
        Optional<IndexedState> state = Optional.empty();
        if (GraphHistories.isGraph(persistenceId)) {
            for (int i = records.size() - 1; i >= 0 && state.isEmpty(); i--) {
                state = IndexedStates.enteredWith(records.get(i));
            }
        }
        return state;
    }

    long bytes() {
        long bytes = 0;
        for (JournalRecord record : records) {
            bytes += record.bytes().length;
        }
        return bytes;
    }

    /** The record that the first one follows. */
    ChainPosition before() {
        return records.getFirst().before();
    }
}

package io.akkord.persistence.postgres;

import akka.persistence.jdbc.journal.dao.JournalTables.JournalAkkaSerializationRow;
import io.akkord.persistence.chain.ChainPosition;
import io.akkord.persistence.chain.JournalRecord;
import io.akkord.persistence.index.IndexedStates;
import io.akkord.persistence.store.GraphHistories;
import io.akkord.persistence.store.IndexedState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Records of one id that are written together, in the order of their numbers; all of them or none.
 *
 * @param rows as the plugin made them; not empty
 * @param state the state that a graph enters with them; empty if none changes
 */
record ChainedWrite(List<JournalAkkaSerializationRow> rows, Optional<IndexedState> state) {

    /** Rows of several ids, in any order between the ids. */
    static List<ChainedWrite> of(List<JournalAkkaSerializationRow> rows) {
        Map<String, List<JournalAkkaSerializationRow>> byId = new LinkedHashMap<>();
        rows.forEach(row -> byId.computeIfAbsent(row.persistenceId(), id -> new ArrayList<>())
                .add(row));
        return byId.values().stream()
                .map(ofOne -> new ChainedWrite(ofOne, stateAfter(ofOne)))
                .toList();
    }

    private static Optional<IndexedState> stateAfter(List<JournalAkkaSerializationRow> rows) {
        return rows.stream()
                .filter(row -> GraphHistories.isGraph(row.persistenceId()))
                .flatMap(row -> IndexedStates.enteredWith(new JournalRecord(row.eventPayload())).stream())
                .reduce((earlier, later) -> later);
    }

    String persistenceId() {
        return rows.get(0).persistenceId();
    }

    long first() {
        return rows.get(0).sequenceNumber();
    }

    /** Who writes: another one after each replay. */
    String writer() {
        return rows.get(0).writer();
    }

    /** The record that the first one follows. */
    ChainPosition before() {
        return new JournalRecord(rows.get(0).eventPayload()).before();
    }
}

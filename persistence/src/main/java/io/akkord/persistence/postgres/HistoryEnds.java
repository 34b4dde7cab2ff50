package io.akkord.persistence.postgres;

import io.akkord.persistence.store.GraphHistories;
import io.akkord.persistence.store.IndexChanges;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * Finds the graphs that any coordinator has changed, by comparing the numbers of their last events. A shared journal never
 * uses a number twice. Safe for use by several threads.
 */
final class HistoryEnds {
    private static final String ENDS =
            """
            SELECT graph, (SELECT max(sequence_number) FROM %1$s.event_journal WHERE persistence_id = (? || graph) COLLATE "default")
            FROM %1$s.graph_state WHERE state <> 'DELETED'""";

    private Map<String, Long> known = Map.of();

    synchronized IndexChanges changes(IndexTables tables, Connection connection, boolean fromStart)
            throws SQLException {
        Map<String, Long> before = fromStart ? Map.of() : known;
        Map<String, Long> now = tables
                .query(connection, ENDS, row -> Map.entry(row.getString(1), row.getLong(2)), GraphHistories.idOfKey(""))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        known = now;
        return new IndexChanges(
                fromStart,
                now.keySet().stream()
                        .filter(key -> !Objects.equals(now.get(key), before.get(key)))
                        .toList(),
                before.keySet().stream().filter(key -> !now.containsKey(key)).toList());
    }
}

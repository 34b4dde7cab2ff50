package io.akkord.persistence.postgres;

import io.akkord.persistence.chain.JournalRecord;
import io.akkord.persistence.index.IndexedStates;
import io.akkord.persistence.store.GraphHistories;
import io.akkord.persistence.store.IndexedState;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/** Reads the states of graphs in a schema, and derives them from the histories. */
public record StateTable(IndexTables tables) {

    private static final int HISTORIES_A_PAGE = 256;

    /** So many first characters tell the {@link IndexedStates#TYPES} from all other types. */
    private static final int TYPE_PREFIX = 11;

    private static final String PAGE =
            "SELECT graph, state, ended_millis FROM %s.graph_state WHERE graph > ? ORDER BY graph LIMIT ?";

    private static final String IDS = "SELECT DISTINCT persistence_id FROM %s.event_journal ORDER BY 1";

    /** The last record of each history that shows its state, and whether it is the first one that is stored. */
    private static final String LAST_SHOWN = """
            SELECT wanted.id, shown.event_payload, NOT EXISTS (SELECT FROM %1$s.event_journal
                WHERE persistence_id = wanted.id AND sequence_number = shown.sequence_number - 1 AND NOT deleted)
            FROM unnest(?::varchar[]) AS wanted (id), LATERAL (
              SELECT sequence_number, event_payload FROM %1$s.event_journal
              WHERE persistence_id = wanted.id AND NOT deleted
                AND substring(event_payload FROM ? FOR ?) = ANY (?::bytea[])
              ORDER BY sequence_number DESC LIMIT 1) AS shown""";

    private static final String DELETE = "DELETE FROM %s.graph_state WHERE graph = ANY (?::varchar[])";

    private static final String INSERT =
            "INSERT INTO %s.graph_state SELECT * FROM unnest(?::varchar[], ?::varchar[], ?::bigint[])";

    List<Map.Entry<String, IndexedState>> page(Connection connection, String behind, int most) throws SQLException {
        return tables.query(
                connection,
                PAGE,
                row -> Map.entry(row.getString(1), new IndexedState(row.getString(2), row.getLong(3))),
                behind,
                most);
    }

    /** Derives all states in the caller's transaction, while nobody else writes the journal. */
    public void build(Connection connection) throws SQLException {
        tables.update(connection, "DELETE FROM %s.graph_state");
        List<List<String>> pages = tables.query(connection, IDS, row -> row.getString(1)).stream()
                .filter(GraphHistories::isGraph)
                .gather(Gatherers.windowFixed(HISTORIES_A_PAGE))
                .toList();
        for (List<String> page : pages) {
            insert(connection, page);
        }
    }

    /** Replaces the states of these histories by those that their events give. A scattered value counts as used now. */
    public void derive(Connection connection, List<String> persistenceIds) throws SQLException {
        List<String> ids =
                persistenceIds.stream().filter(GraphHistories::isGraph).toList();
        tables.update(connection, DELETE, (Object)
                ids.stream().map(GraphHistories::keyOf).toArray(String[]::new));
        insert(connection, ids);
    }

    private void insert(Connection connection, List<String> ids) throws SQLException {
        Map<String, IndexedState> states = read(connection, ids);
        tables.update(
                connection,
                INSERT,
                states.keySet().toArray(String[]::new),
                states.values().stream().map(IndexedState::name).toArray(String[]::new),
                states.values().stream().mapToLong(IndexedState::endedMillis).toArray());
    }

    private Map<String, IndexedState> read(Connection connection, List<String> ids) throws SQLException {
        byte[][] types = IndexedStates.TYPES.stream()
                .map(type -> type.substring(0, TYPE_PREFIX).getBytes(StandardCharsets.US_ASCII))
                .toArray(byte[][]::new);
        long now = System.currentTimeMillis();
        IndexTables.Row<Optional<Map.Entry<String, IndexedState>>> reader = row -> {
            String key = GraphHistories.keyOf(row.getString(1));
            IndexedState last =
                    IndexedStates.shownBy(new JournalRecord(row.getBytes(2))).orElse(IndexedState.OPEN);
            return IndexedStates.derived(key, last, row.getBoolean(3), now).map(state -> Map.entry(key, state));
        };
        return tables
                .query(
                        connection,
                        LAST_SHOWN,
                        reader,
                        ids.toArray(String[]::new),
                        JournalRecord.TYPE_AT + 1,
                        TYPE_PREFIX,
                        types)
                .stream()
                .flatMap(Optional::stream)
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }
}

package io.akkord.persistence.postgres;

import io.akkord.api.GraphId;
import io.akkord.persistence.chain.ChainPosition;
import io.akkord.persistence.chain.JournalRecord;
import io.akkord.persistence.chain.JournalRecordSerializer;
import io.akkord.persistence.index.IndexedStates;
import io.akkord.persistence.store.GraphHistories;
import io.akkord.persistence.store.IndexedState;
import io.akkord.persistence.store.StoredName;
import io.akkord.persistence.store.Tombstone;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Prunes many histories at once. Each change is one statement, so a process that stands still holds no lock, and each
 * names the record that it expects, so a process that is late changes nothing of a later graph with the same name.
 */
record Tombstones(IndexTables tables) {

    private static final String LAST_RECORDS = """
            SELECT old.persistence_id, old.writer, old.event_payload
            FROM unnest(?::varchar[], ?::bigint[]) AS new (id, number)
            JOIN %1$s.event_journal AS old ON old.persistence_id = new.id AND old.sequence_number = new.number - 1""";

    /** The primary key decides between a tombstone and an event that somebody appends at the same moment. */
    private static final String GIVE_UP = """
            WITH new AS (
              SELECT * FROM unnest(?::varchar[], ?::bigint[], ?::bytea[], ?::varchar[], ?::varchar[], ?::varchar[],
                  ?::bigint[], ?::bigint[], ?::bytea[])
                AS new (id, number, payload, graph, follows, writer, millis, ended_millis, record)),
            appended AS (
              INSERT INTO %1$s.event_journal (persistence_id, sequence_number, deleted, writer, write_timestamp,
                adapter_manifest, event_ser_id, event_ser_manifest, event_payload)
              SELECT id, number, FALSE, writer, millis, '', ?, ?, payload FROM new
              WHERE follows = (SELECT old.writer FROM %1$s.event_journal AS old
                WHERE old.persistence_id = new.id AND old.sequence_number = new.number - 1 FOR KEY SHARE)
              ON CONFLICT DO NOTHING RETURNING persistence_id AS id),
            named AS (
              INSERT INTO %1$s.graph_name SELECT graph, ended_millis, record FROM new JOIN appended USING (id)
              WHERE length(record) > 0
              ON CONFLICT (graph) DO UPDATE SET ended_millis = excluded.ended_millis, record = excluded.record),
            marked AS (
              INSERT INTO %1$s.graph_state SELECT graph, 'DELETED', 0 FROM new JOIN appended USING (id)
              ON CONFLICT (graph) DO UPDATE SET state = excluded.state, ended_millis = 0)
            SELECT id FROM appended""";

    /** Begins a statement: {@code buried} has those of the graphs whose tombstones are in the journal. */
    private static final String BURIED = """
            WITH buried AS (
              SELECT * FROM unnest(?::varchar[], ?::bigint[], ?::bytea[], ?::varchar[], ?::boolean[])
                AS wanted (id, number, payload, graph, stays)
              WHERE payload = (SELECT event_payload FROM %1$s.event_journal
                WHERE persistence_id = wanted.id AND sequence_number = wanted.number)),
            """;

    private static final String DELETE_EVENTS = BURIED + """
            snapshots AS (
              DELETE FROM %1$s.snapshot USING buried WHERE persistence_id = buried.id AND sequence_number <= buried.number)
            DELETE FROM %1$s.event_journal USING buried
            WHERE persistence_id = buried.id AND sequence_number < buried.number""";

    private static final String LOCK = BURIED + """
            locked AS (
              SELECT FROM %1$s.event_journal JOIN buried ON persistence_id = buried.id AND sequence_number = buried.number
              FOR UPDATE OF event_journal)
            SELECT count(*) FROM locked""";

    private static final String FORGET = BURIED + """
            gone AS (
              SELECT * FROM buried WHERE number = (SELECT max(sequence_number) FROM %1$s.event_journal
                WHERE persistence_id = buried.id)),
            states AS (DELETE FROM %1$s.graph_state AS old USING gone WHERE old.graph = gone.graph COLLATE "C"),
            entries AS (DELETE FROM %1$s.graph_index AS old USING gone WHERE old.graph = gone.graph COLLATE "C")
            DELETE FROM %1$s.event_journal USING gone
            WHERE persistence_id = gone.id AND sequence_number = gone.number AND NOT gone.stays""";

    private static final int SEARCHED_AT_A_TIME = 2000;

    private static final String PAGE = """
            SELECT max(ordering), min(write_timestamp)
            FROM (SELECT ordering, write_timestamp FROM %s.event_journal WHERE ordering > ? ORDER BY ordering LIMIT ?) AS page""";

    /** No tombstone has 512 bytes. */
    private static final String ONLY_EVENTS = """
            SELECT sequence_number, event_ser_id, event_payload, writer, write_timestamp, persistence_id
            FROM %1$s.event_journal AS old
            WHERE ordering > ? AND ordering <= ? AND write_timestamp < ? AND NOT deleted AND octet_length(event_payload) < 512
              AND sequence_number = (SELECT min(sequence_number) FROM %1$s.event_journal WHERE persistence_id = old.persistence_id)
              AND sequence_number = (SELECT max(sequence_number) FROM %1$s.event_journal WHERE persistence_id = old.persistence_id)""";

    /**
     * Deletes the tombstones from before a time in one page of events. Each would keep a page of both indexes from being reused.
     *
     * @param behind the ordering before the page
     * @return the last ordering of the page, unless it has no old event
     */
    OptionalLong expire(Connection connection, long beforeMillis, long behind) throws SQLException {
        IndexTables.Row<OptionalLong> end = row -> row.getLong(1) > behind && row.getLong(2) < beforeMillis
                ? OptionalLong.of(row.getLong(1))
                : OptionalLong.empty();
        OptionalLong last =
                tables.query(connection, PAGE, end, behind, SEARCHED_AT_A_TIME).getFirst();
        if (last.isEmpty()) {
            return last;
        }
        List<Tombstone> old =
                tables.query(connection, ONLY_EVENTS, Tombstones::read, behind, last.getAsLong(), beforeMillis).stream()
                        .flatMap(Optional::stream)
                        .toList();
        if (!old.isEmpty()) {
            // This deletes a snapshot that was stored late, which only the tombstone has overruled.
            deleteEvents(connection, old);
            forget(connection, old);
        }
        return last;
    }

    private static Optional<Tombstone> read(ResultSet row) throws SQLException {
        String history = row.getString(6);
        return Optional.of(PostgresJournalReader.entry(row))
                .filter(event -> GraphHistories.isGraph(history)
                        && event.isRecord()
                        && IndexedStates.enteredWith(event.record()).equals(Optional.of(IndexedState.DELETED)))
                .map(event -> new Tombstone(GraphHistories.graphOf(history), event, Optional.empty(), false));
    }

    Set<GraphId> giveUp(Connection connection, List<Tombstone> graphs) throws SQLException {
        Map<String, String> writers = lastWriters(connection, graphs);
        List<Tombstone> all = graphs.stream()
                .filter(each -> writers.containsKey(each.history()))
                .toList();
        return Set.copyOf(tables.query(
                connection,
                GIVE_UP,
                row -> GraphHistories.graphOf(row.getString(1)),
                ids(all),
                numbers(all),
                payloads(all),
                keys(all),
                all.stream().map(each -> writers.get(each.history())).toArray(String[]::new),
                all.stream().map(each -> each.event().writer()).toArray(String[]::new),
                all.stream().mapToLong(each -> each.event().wallMillis()).toArray(),
                all.stream()
                        .mapToLong(
                                each -> each.name().map(StoredName::endedMillis).orElse(0L))
                        .toArray(),
                all.stream()
                        .map(each -> each.name().map(StoredName::record).orElse(new byte[0]))
                        .toArray(byte[][]::new),
                JournalRecordSerializer.IDENTIFIER,
                JournalRecordSerializer.EVENT));
    }

    /** Who wrote the records that the tombstones follow, by history; without histories that have another record there. */
    private Map<String, String> lastWriters(Connection connection, List<Tombstone> graphs) throws SQLException {
        Map<String, ChainPosition> expected = graphs.stream()
                .collect(Collectors.toMap(
                        Tombstone::history, each -> each.event().record().before()));
        IndexTables.Row<Optional<Map.Entry<String, String>>> reader = row -> {
            byte[] payload = row.getBytes(3);
            boolean isExpected =
                    payload.length > 0 && new JournalRecord(payload).place().equals(expected.get(row.getString(1)));
            return isExpected ? Optional.of(Map.entry(row.getString(1), row.getString(2))) : Optional.empty();
        };
        return tables.query(connection, LAST_RECORDS, reader, ids(graphs), numbers(graphs)).stream()
                .flatMap(Optional::stream)
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    int deleteEvents(Connection connection, List<Tombstone> graphs) throws SQLException {
        return tables.update(connection, DELETE_EVENTS, buried(graphs));
    }

    /**
     * The next graph of a name locks the tombstone while it appends its first events. The first statement waits for such
     * a writer, and the second one then sees its events and spares the tombstone. The two are sent together, and are
     * one transaction.
     */
    boolean forget(Connection connection, List<Tombstone> graphs) throws SQLException {
        Object[] twice = Stream.of(buried(graphs), buried(graphs))
                .flatMap(Arrays::stream)
                .toArray();
        return tables.execute(connection, LOCK + "; " + FORGET, twice);
    }

    private static Object[] buried(List<Tombstone> graphs) {
        Boolean[] stay = graphs.stream().map(Tombstone::stays).toArray(Boolean[]::new);
        return new Object[] {ids(graphs), numbers(graphs), payloads(graphs), keys(graphs), stay};
    }

    private static String[] ids(List<Tombstone> graphs) {
        return graphs.stream().map(Tombstone::history).toArray(String[]::new);
    }

    private static String[] keys(List<Tombstone> graphs) {
        return graphs.stream().map(each -> each.graph().key()).toArray(String[]::new);
    }

    private static long[] numbers(List<Tombstone> graphs) {
        return graphs.stream().mapToLong(each -> each.event().sequenceNumber()).toArray();
    }

    private static byte[][] payloads(List<Tombstone> graphs) {
        return graphs.stream().map(each -> each.event().payload()).toArray(byte[][]::new);
    }
}

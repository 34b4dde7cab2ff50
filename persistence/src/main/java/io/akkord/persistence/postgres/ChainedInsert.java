package io.akkord.persistence.postgres;

import akka.persistence.jdbc.journal.dao.JournalTables.JournalAkkaSerializationRow;
import io.akkord.persistence.chain.JournalRecord;
import io.akkord.persistence.chain.JournalRecordSerializer;
import io.akkord.persistence.store.GraphHistories;
import io.akkord.persistence.store.HistoryChangedException;
import io.akkord.persistence.store.IndexedState;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntFunction;

/**
 * Appends records to their histories, each write only behind the record that it follows.
 *
 * <p>One statement appends many writes, in a transaction of its own: one round trip and one flush of the server's log. In
 * it, who wrote the record before stands for that record, as nobody writes a number twice. Only the first write after a
 * replay follows somebody else's: then {@link #alone} compares the record itself.
 *
 * <p>If a write changes the state of its graph, the same statement stores that state in the index.
 */
final class ChainedInsert {

    /** Takes the schema, the serializer, the manifest, and the condition. */
    private static final String INSERT =
            """
            INSERT INTO %1$s.event_journal (persistence_id, sequence_number, deleted, writer, write_timestamp,
              adapter_manifest, event_ser_id, event_ser_manifest, event_payload)
            SELECT new.id, new.number, FALSE, new.writer, new.millis, '', %2$d, '%3$s', new.payload
            FROM unnest(?::varchar[], ?::bigint[], ?::varchar[], ?::bigint[], ?::bytea[], ?::bigint[], ?::varchar[])
              AS new (id, number, writer, millis, payload, first, follows)
            WHERE %4$s
            RETURNING persistence_id""";

    /** The subquery is scalar so that the server looks up each row by the primary key, however many there are. */
    private static final String FOLLOWS =
            """
            new.follows = (SELECT old.writer FROM %1$s.event_journal AS old
              WHERE old.persistence_id = new.id AND old.sequence_number = new.first - 1 %2$s)""";

    /** A supervisor that was cut off may not know that its graph has run elsewhere, and has been pruned. */
    private static final String NAME_IS_FREE =
            """
            (SELECT 1 FROM %1$s.graph_name WHERE starts_with(new.id, '%2$s')
              AND graph = substr(new.id, length('%2$s') + 1) COLLATE "C") IS NULL""";

    private static final String WITH_STATES =
            """
            WITH appended AS (%2$s),
            indexed AS (
              INSERT INTO %1$s.graph_state SELECT new.graph, new.state, new.millis
              FROM unnest(?::varchar[], ?::varchar[], ?::varchar[], ?::bigint[]) AS new (id, graph, state, millis)
              WHERE new.id IN (SELECT persistence_id FROM appended)
              ON CONFLICT (graph) DO UPDATE SET state = excluded.state, ended_millis = excluded.ended_millis)
            SELECT persistence_id FROM appended""";

    private static final String SELECT =
            "SELECT writer, event_payload FROM %s.event_journal WHERE persistence_id = ? AND sequence_number = ?";

    private final IndexTables tables;
    private final String select;

    /** For writes that leave the index as it is. */
    private final String plain;

    /** Writes the states too, and locks the record that a write follows against pruning. */
    private final String indexed;

    /** For a schema without an index. It appends nothing once the schema has one, so no state is ever missed. */
    private final String unindexed;

    private volatile boolean hasIndex;

    ChainedInsert(String schema) {
        this.tables = new IndexTables(schema);
        this.select = SELECT.formatted(schema);
        String follows = "new.first = 1 OR " + FOLLOWS.formatted(schema, "");
        String isFree = NAME_IS_FREE.formatted(schema, GraphHistories.idOfKey(""));
        this.plain = insert(schema, follows);
        this.indexed = WITH_STATES.formatted(
                schema,
                insert(schema, "(new.first = 1 AND " + isFree + ") OR " + FOLLOWS.formatted(schema, "FOR KEY SHARE")));
        this.unindexed = insert(schema, "(" + follows + ") AND NOT " + IndexTables.ARE_USABLE.formatted(schema));
    }

    private static String insert(String schema, String condition) {
        return INSERT.formatted(schema, JournalRecordSerializer.IDENTIFIER, JournalRecordSerializer.EVENT, condition);
    }

    /**
     * Appends those that follow what their writers wrote last.
     *
     * @return the ids whose records were appended
     */
    Set<String> together(Connection connection, List<ChainedWrite> writes) throws SQLException {
        boolean concernsIndex = writes.stream()
                .anyMatch(write -> write.first() == 1 || write.state().isPresent());
        return append(connection, writes, ChainedWrite::writer, concernsIndex);
    }

    /**
     * Appends one write.
     *
     * @throws LostEndException if the record that it follows is not there, or is another one
     * @throws HistoryChangedException if it begins a graph whose name is taken
     */
    void alone(Connection connection, ChainedWrite write) throws SQLException {
        String follows = write.first() == 1 ? "" : writerBefore(connection, write);
        if (append(connection, List.of(write), any -> follows, true).isEmpty()) {
            throw write.first() == 1
                    ? new HistoryChangedException(write.persistenceId(), 0)
                    : new LostEndException(write.persistenceId(), write.first() - 1);
        }
    }

    private String writerBefore(Connection connection, ChainedWrite write) throws SQLException {
        try (PreparedStatement question = connection.prepareStatement(select)) {
            question.setString(1, write.persistenceId());
            question.setLong(2, write.first() - 1);
            try (ResultSet row = question.executeQuery()) {
                if (row.next() && isRecord(row.getBytes(2), write)) {
                    return row.getString(1);
                }
            }
        }
        throw new LostEndException(write.persistenceId(), write.first() - 1);
    }

    /** What tools have emptied is no record any more. */
    private static boolean isRecord(byte[] payload, ChainedWrite after) {
        return payload.length > 0 && new JournalRecord(payload).place().equals(after.before());
    }

    private Set<String> append(
            Connection connection,
            List<ChainedWrite> writes,
            Function<ChainedWrite, String> follows,
            boolean concernsIndex)
            throws SQLException {
        if (!concernsIndex) {
            return execute(connection, plain, writes, follows);
        }
        if (!hasIndex) {
            Set<String> appended = execute(connection, unindexed, writes, follows);
            if (!appended.isEmpty() || !tables.areUsable(connection)) {
                return appended;
            }
            hasIndex = true;
        }
        return execute(connection, indexed, writes, follows);
    }

    private Set<String> execute(
            Connection connection, String sql, List<ChainedWrite> writes, Function<ChainedWrite, String> follows)
            throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            Columns columns = new Columns(statement, writes);
            columns.add("varchar", String[]::new, (write, row) -> row.persistenceId());
            columns.add("bigint", Long[]::new, (write, row) -> row.sequenceNumber());
            columns.add("varchar", String[]::new, (write, row) -> row.writer());
            columns.add("bigint", Long[]::new, (write, row) -> row.writeTimestamp());
            columns.add("bytea", byte[][]::new, (write, row) -> row.eventPayload());
            columns.add("bigint", Long[]::new, (write, row) -> write.first());
            columns.add("varchar", String[]::new, (write, row) -> follows.apply(write));
            if (sql.equals(indexed)) {
                columns.addStates();
            }
            return ids(statement);
        }
    }

    private static Set<String> ids(PreparedStatement statement) throws SQLException {
        Set<String> ids = new HashSet<>();
        try (ResultSet appended = statement.executeQuery()) {
            while (appended.next()) {
                ids.add(appended.getString(1));
            }
        }
        return ids;
    }

    /** The rows of all writes as arrays, one a parameter. */
    private static final class Columns {

        /** Gives one column of a row. */
        interface Column<T> {
            T of(ChainedWrite write, JournalAkkaSerializationRow row);
        }

        private final PreparedStatement statement;
        private final List<ChainedWrite> writes;
        private int count;

        Columns(PreparedStatement statement, List<ChainedWrite> writes) {
            this.statement = statement;
            this.writes = writes;
        }

        <T> void add(String type, IntFunction<T[]> array, Column<T> column) throws SQLException {
            T[] values = writes.stream()
                    .flatMap(write -> write.rows().stream().map(row -> column.of(write, row)))
                    .toArray(array);
            add(type, values);
        }

        /** These columns have a row for each write that changes a state. */
        void addStates() throws SQLException {
            List<ChainedWrite> changing =
                    writes.stream().filter(write -> write.state().isPresent()).toList();
            List<String> ids =
                    changing.stream().map(ChainedWrite::persistenceId).toList();
            List<IndexedState> states =
                    changing.stream().flatMap(write -> write.state().stream()).toList();
            add("varchar", ids.toArray(String[]::new));
            add("varchar", ids.stream().map(GraphHistories::keyOf).toArray(String[]::new));
            add("varchar", states.stream().map(IndexedState::name).toArray(String[]::new));
            add("bigint", states.stream().map(IndexedState::endedMillis).toArray(Long[]::new));
        }

        private void add(String type, Object[] values) throws SQLException {
            statement.setArray(++count, statement.getConnection().createArrayOf(type, values));
        }
    }
}

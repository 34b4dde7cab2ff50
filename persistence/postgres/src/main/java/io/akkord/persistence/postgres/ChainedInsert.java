package io.akkord.persistence.postgres;

import io.akkord.persistence.chain.JournalRecord;
import io.akkord.persistence.store.IndexedState;
import java.sql.Array;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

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

    private static final String SELECT =
            "SELECT writer, event_payload FROM %s.event_journal WHERE persistence_id = ? AND sequence_number = ?";

    private final IndexTables tables;
    private final Map<InsertShape, String> statements = new ConcurrentHashMap<>();

    ChainedInsert(IndexTables tables) {
        this.tables = tables;
    }

    /**
     * Appends the writes that begin a new history or follow what their writers wrote last.
     *
     * @param writes at most one for each id
     * @return the ids whose records were appended
     */
    Set<String> together(Connection connection, List<ChainedWrite> writes, OptionalLong timeline) throws SQLException {
        Rows rows = new Rows(timeline);
        writes.forEach(write -> rows.add(write, write.writer()));
        return execute(
                connection,
                rows,
                rows.begins || rows.changesState ? InsertShape.Index.WRITTEN : InsertShape.Index.UNCHANGED);
    }

    /** Appends one write, whoever wrote the record that it follows, and returns whether it was accepted. */
    boolean alone(Connection connection, ChainedWrite write, OptionalLong timeline) throws SQLException {
        Optional<String> follows = write.beginsHistory() ? Optional.of("") : writerBefore(connection, write);
        if (follows.isEmpty()) {
            return false;
        }
        Rows rows = new Rows(timeline);
        rows.add(write, follows.get());
        return !execute(connection, rows, InsertShape.Index.WRITTEN).isEmpty();
    }

    private Optional<String> writerBefore(Connection connection, ChainedWrite write) throws SQLException {
        IndexTables.Row<Optional<String>> reader =
                row -> isRecord(row.getBytes(2), write) ? Optional.of(row.getString(1)) : Optional.empty();
        return tables.query(connection, SELECT, reader, write.persistenceId(), write.first() - 1).stream()
                .flatMap(Optional::stream)
                .findFirst();
    }

    /** What tools have emptied is no record any more. */
    private static boolean isRecord(byte[] payload, ChainedWrite after) {
        return payload.length > 0 && new JournalRecord(payload).place().equals(after.before());
    }

    private Set<String> execute(Connection connection, Rows rows, InsertShape.Index index) throws SQLException {
        String sql = statements.computeIfAbsent(rows.shape(index), shape -> shape.sql(tables.schema()));
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            rows.bind(statement);
            Set<String> ids = new HashSet<>();
            try (ResultSet appended = statement.executeQuery()) {
                while (appended.next()) {
                    ids.add(appended.getString(1));
                }
            }
            return ids;
        }
    }

    /** The parameters of one statement, with a row of {@link InsertShape#COLUMNS} for each write. */
    private static final class Rows {
        private final List<Object[]> rows = new ArrayList<>();
        private final List<byte[]> payloads = new ArrayList<>();
        private final OptionalLong timeline;
        private boolean begins;
        private boolean continues;
        private boolean changesState;

        Rows(OptionalLong timeline) {
            this.timeline = timeline;
        }

        void add(ChainedWrite write, String follows) {
            Optional<IndexedState> state = write.state();
            rows.add(new Object[] {
                write.persistenceId(),
                write.first(),
                write.writer(),
                follows,
                write.graph(),
                state.map(IndexedState::name).orElse(""),
                state.map(IndexedState::endedMillis).orElse(0L),
                payloads.size() + 1,
                payloads.size() + write.records().size()
            });
            write.records().forEach(record -> payloads.add(record.bytes()));
            begins |= write.beginsHistory();
            continues |= !write.beginsHistory();
            changesState |= state.isPresent();
        }

        InsertShape shape(InsertShape.Index index) {
            return new InsertShape(rows.size() > 1, begins, continues, index, timeline);
        }

        void bind(PreparedStatement statement) throws SQLException {
            int columns = InsertShape.COLUMNS.size();
            for (int i = 0; i < columns; i++) {
                statement.setObject(i + 1, rows.size() > 1 ? column(statement.getConnection(), i) : rows.getFirst()[i]);
            }
            statement.setLong(columns + 1, System.currentTimeMillis());
            statement.setObject(columns + 2, payloads.toArray(byte[][]::new));
        }

        private Array column(Connection connection, int index) throws SQLException {
            return connection.createArrayOf(
                    InsertShape.COLUMNS.get(index),
                    rows.stream().map(row -> row[index]).toArray());
        }
    }
}

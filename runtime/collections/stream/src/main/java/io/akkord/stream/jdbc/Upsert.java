package io.akkord.stream.jdbc;

import io.akkord.stream.connect.BatchId;
import io.akkord.stream.connect.Sink;
import io.akkord.stream.connect.StatefulSink;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Implements the sink that {@link Jdbc#upsert} returns. Each transaction first advances the stream's row in
 * {@code akkord_batches}, which prevents a stalled worker from overwriting newer values.
 *
 * @param database the database to write to
 * @param table the name of the target table
 * @param key the key columns
 */
public record Upsert(Jdbc database, String table, List<String> key) implements Sink<Record>, StatefulSink<Record> {

    private static final String BATCHES = "akkord_batches";
    private static final String LAST_BATCH = "SELECT batch FROM " + BATCHES + " WHERE series = ?";
    private static final State CHECKED = new State("checked", Optional.empty(), Optional.empty());

    @Override
    public String name() {
        return table + " by " + key + " at " + database.database();
    }

    /**
     * Writes a batch in one transaction. The first batch validates the login, the table and the key, even if the batch
     * is empty.
     */
    @Override
    public State write(Context context, List<? extends Record> records) throws IOException {
        if (!records.isEmpty()) {
            write(context.batch(), records);
        } else if (context.memo().isEmpty()) {
            database.inTransaction(false, connection -> TableRows.keyColumns(this, Column.allOf(connection, table)));
        }
        return CHECKED;
    }

    @Override
    public void write(BatchId batch, List<? extends Record> records) throws IOException {
        database.inTransaction(false, connection -> {
            TableRows rows = new TableRows(connection, this, records.get(0).getClass());
            enrol(connection, batch.series());
            String advance = "UPDATE " + BATCHES + " SET batch = ? WHERE series = ? AND batch < ?";
            boolean isNew = Sql.update(connection, advance, batch.number(), batch.series(), batch.number()) > 0;
            if (isNew) {
                rows.upsert(records);
            }
            return isNew;
        });
    }

    @Override
    public OptionalLong lastBatch(String series) throws IOException {
        return database.inTransaction(false, connection -> batchesOf(connection, series)).orElse(List.of()).stream()
                .mapToLong(Long::longValue)
                .filter(number -> number >= 0)
                .max();
    }

    private void enrol(Connection connection, String series) throws SQLException, IOException {
        try {
            if (!isEnrolled(connection, series)) {
                Sql.update(connection, "INSERT INTO " + BATCHES + " VALUES (?, -1)", series);
                connection.commit();
            }
        } catch (SQLException e) {
            // These states mean that the row, the table or its type exists.
            if (String.valueOf(e.getSQLState()).matches("23...|42P07|42710")) {
                throw new IOException("another writer has started concurrently: "
                        + database.database().describe(e));
            }
            throw e;
        }
    }

    /** The table is only created if it is missing, because that needs another privilege. */
    private static boolean isEnrolled(Connection connection, String series) throws SQLException {
        Optional<List<Long>> batches = batchesOf(connection, series);
        if (batches.isEmpty()) {
            Sql.update(
                    connection,
                    Dialect.of(connection).createIfMissing(BATCHES)
                            + " (series VARCHAR(100) PRIMARY KEY, batch BIGINT NOT NULL)");
        }
        return !batches.orElse(List.of()).isEmpty();
    }

    /** Returns nothing if the table does not exist. */
    private static Optional<List<Long>> batchesOf(Connection connection, String series) throws SQLException {
        Dialect dialect = Dialect.forWriting(connection);
        try {
            return Optional.of(Sql.query(connection, LAST_BATCH, 0, Sql.eachRow(row -> row.getLong(1)), series));
        } catch (SQLException unreadable) {
            if (!dialect.isMissingTable(unreadable)) {
                throw unreadable;
            }
            connection.rollback();
            return Optional.empty();
        }
    }
}

package io.akkord.stream.jdbc;

import io.akkord.stream.connect.BatchId;
import io.akkord.stream.connect.Sink;
import io.akkord.stream.connect.StatefulSink;
import io.akkord.stream.value.StreamException;
import io.akkord.table.internal.jdbc.Batches;
import io.akkord.table.internal.jdbc.Dialect;
import io.akkord.table.internal.jdbc.TargetColumn;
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

    private static final long NONE_YET = -1;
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
            database.inTransaction(false, connection -> TableRows.keyColumns(this, columns(connection)));
        }
        return CHECKED;
    }

    @Override
    public void write(BatchId batch, List<? extends Record> records) throws IOException {
        database.inTransaction(false, connection -> {
            TableRows rows = new TableRows(connection, this, records.get(0).getClass());
            Batches batches = new Batches(connection);
            batches.enrol(batch.series(), NONE_YET);
            boolean isNew = batches.replace(batch.series(), Long.MIN_VALUE, batch.number() - 1, batch.number());
            if (isNew) {
                rows.upsert(records);
            }
            return isNew;
        });
    }

    @Override
    public OptionalLong lastBatch(String series) throws IOException {
        return database.inTransaction(false, connection -> {
            requireKnownDialect(connection);
            return new Batches(connection)
                    .numberOf(series).stream().filter(number -> number >= 0).findFirst();
        });
    }

    /** Returns the columns of the table. */
    List<TargetColumn> columns(Connection connection) throws SQLException {
        requireKnownDialect(connection);
        return TargetColumn.allOf(connection, table);
    }

    private static void requireKnownDialect(Connection connection) throws SQLException {
        if (Dialect.of(connection) == Dialect.UNKNOWN) {
            throw new StreamException("upsert does not know the SQL dialect of "
                    + connection.getMetaData().getDatabaseProductName()
                    + ". It supports PostgreSQL, MariaDB, MySQL, SQL Server, H2, SQLite and HSQLDB;"
                    + " write to other databases with Sink.calling");
        }
    }
}

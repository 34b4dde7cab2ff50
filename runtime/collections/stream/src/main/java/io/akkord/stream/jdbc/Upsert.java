package io.akkord.stream.jdbc;

import io.akkord.database.Dialect;
import io.akkord.database.SqlFailure;
import io.akkord.database.Statements;
import io.akkord.stream.connect.BatchId;
import io.akkord.stream.connect.Sink;
import io.akkord.stream.connect.StatefulSink;
import io.akkord.stream.internal.sink.Bisection;
import io.akkord.stream.internal.sink.LostBatchesException;
import io.akkord.stream.internal.sink.SelfCheckingSink;
import io.akkord.stream.value.StreamException;
import io.akkord.table.internal.jdbc.Batches;
import io.akkord.table.internal.jdbc.TargetColumn;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.Savepoint;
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
public record Upsert(Jdbc database, String table, List<String> key)
        implements Sink<Record>, StatefulSink<Record>, SelfCheckingSink {

    private static final long NONE_YET = -1;
    private static final int MOST_REJECTED = 1_000;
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
            write(context.batch(), context.previous(), records);
        } else if (context.isLast() && context.previous().isPresent()) {
            LostBatchesException.check(
                    context.previous(), lastBatch(context.batch().series()));
        } else if (context.memo().isEmpty()) {
            database.inTransaction(false, connection -> TableRows.keyColumns(this, columns(connection)));
        }
        return CHECKED;
    }

    @Override
    public void write(BatchId batch, List<? extends Record> records) throws IOException {
        write(batch, OptionalLong.empty(), records);
    }

    private void write(BatchId batch, OptionalLong previous, List<? extends Record> records) throws IOException {
        try {
            database.inTransaction(false, connection -> {
                TableRows rows =
                        new TableRows(connection, this, records.getFirst().getClass());
                boolean isNew = claim(connection, batch, previous);
                if (isNew) {
                    rows.upsert(records);
                }
                return isNew;
            });
        } catch (StreamException failure) {
            if (!(failure.getCause() instanceof SQLDataException)) {
                throw failure;
            }
            database.inTransaction(false, connection -> reject(connection, batch, records, failure));
        }
    }

    /** Advances the stream's row, and returns false if the batch was written before. */
    private static boolean claim(Connection connection, BatchId batch, OptionalLong previous) throws SQLException {
        Batches batches = new Batches(connection);
        batches.enrol(batch.series(), NONE_YET);
        boolean isNew =
                batches.replace(batch.series(), previous.orElse(Long.MIN_VALUE), batch.number() - 1, batch.number());
        if (!isNew) {
            LostBatchesException.check(previous, numberOf(batches, batch.series()));
        }
        return isNew;
    }

    private static OptionalLong numberOf(Batches batches, String series) throws SQLException {
        return batches.numberOf(series).stream().filter(number -> number >= 0).findFirst();
    }

    /** Looks for the bad rows of a batch. It throws unless another attempt has written the batch, so no row is committed. */
    private boolean reject(
            Connection connection, BatchId batch, List<? extends Record> records, StreamException failure)
            throws SQLException, IOException {
        TableRows rows = new TableRows(connection, this, records.getFirst().getClass());
        if (!claim(connection, batch, OptionalLong.empty())) {
            return false;
        }
        if (Dialect.of(connection) == Dialect.POSTGRESQL) {
            Statements.update(connection, "SET CONSTRAINTS ALL IMMEDIATE");
        }
        Bisection.<Record, SQLException>reject(records, MOST_REJECTED, some -> refusal(connection, rows, some));

        // No row is bad now, so the table has changed in between, or the database finds the fault only at the commit.
        throw failure;
    }

    private Optional<Exception> refusal(Connection connection, TableRows rows, List<? extends Record> records)
            throws SQLException, IOException {
        Savepoint before = connection.setSavepoint();
        try {
            rows.upsert(records);
            return Optional.empty();
        } catch (SQLException e) {
            SQLException cause = SqlFailure.causeOf(e);
            if (SqlFailure.of(cause) != SqlFailure.VALUE) {
                throw e;
            }
            connection.rollback(before);
            return Optional.of(new SQLDataException(database.database().describe(cause)));
        }
    }

    @Override
    public OptionalLong lastBatch(String series) throws IOException {
        return database.inTransaction(false, connection -> {
            requireKnownDialect(connection);
            return numberOf(new Batches(connection), series);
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

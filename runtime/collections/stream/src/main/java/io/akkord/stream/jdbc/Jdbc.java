package io.akkord.stream.jdbc;

import io.akkord.api.AkkordException;
import io.akkord.database.Connections.Use;
import io.akkord.database.Identifiers;
import io.akkord.database.SqlFailure;
import io.akkord.stream.connect.Sink;
import io.akkord.stream.internal.client.Clients;
import io.akkord.stream.value.StreamException;
import io.akkord.table.format.JdbcOptions;
import io.akkord.table.internal.source.GivenOptions;
import io.akkord.table.internal.source.jdbc.Database;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/**
 * Creates stream sources and sinks for a relational database. The workers need the JDBC driver, and must allow the URL
 * in {@code akkord.files.allow}.
 *
 * @param database the URL and login options of the database
 */
public record Jdbc(Database database) {

    private static final int PING_SECONDS = 5;

    /** Is done in a transaction. */
    interface Work<T> {
        T with(Connection connection) throws SQLException, IOException;
    }

    /**
     * Returns a connector for the database at a JDBC URL, without opening a connection.
     *
     * @param url a JDBC URL, which is stored in the journal and therefore must not contain a password
     * @param login the user name, and the location of the password on the workers
     */
    public static Jdbc at(String url, JdbcOptions login) {
        return new Jdbc(GivenOptions.read(login.given(), given -> Database.of(url, given)));
    }

    /**
     * Returns a source that polls a query for new rows. Each row is delivered as a JSON object whose fields are named
     * after the columns. Updates and deletions are not read, so the query should select only columns that never change.
     *
     * <p>By default, a batch has up to 100,000 rows, and a row waits 10 seconds if rows with lower values may still be
     * committed. The stream stores its position under the text of the query and the column, so call
     * {@link GrowingRows#named} if the query may change.
     *
     * @param query a query in the database's SQL dialect whose result includes the column
     * @param column a unique integer or a timestamp that increases with each new row; should be indexed
     * @throws IllegalArgumentException if the column is not a plain or quoted SQL identifier
     * @see GrowingRows#withSettling
     */
    public GrowingRows rows(String query, String column) {
        return new GrowingRows(
                query + " by " + column,
                this,
                query.replaceFirst("[;\\s]+$", ""),
                Identifiers.requireColumn(column),
                10_000,
                100_000);
    }

    /**
     * Returns a sink that inserts each record as a row, or updates the existing row with the same key. Record
     * components are matched to columns by name, ignoring case and underscores, and values are converted to the column
     * types. An instant is written to a column without a time zone as UTC.
     *
     * <p>Each batch is written exactly once. Its transaction also stores the batch number in the table
     * {@code akkord_batches}, which is created if necessary.
     *
     * <p>Because rows are written by key, the results of a rewind replace the earlier results. The stream retries
     * during a database outage. A row that violates a type or a constraint, or that a column would round, is a poison record, and other SQL errors fail
     * the stream.
     *
     * @param table the name of an existing table
     * @param key the first key column
     * @param moreOfKey the remaining columns of a composite key
     * @throws IllegalArgumentException if the table name is not a plain, quoted or schema-qualified SQL identifier
     */
    public Sink<Record> upsert(String table, String key, String... moreOfKey) {
        return new Upsert(
                this,
                Identifiers.requireTable(table),
                Stream.concat(Stream.of(key), Stream.of(moreOfKey)).toList());
    }

    /** What may pass is an {@link IOException}. */
    <T> T inTransaction(boolean onlyReads, Work<T> work) throws IOException {
        try {
            return SqlFailure.retryingLimits(() -> commit(onlyReads ? Use.POLL : Use.WRITE, work));
        } catch (SQLException e) {
            SQLException cause = SqlFailure.causeOf(e);
            SqlFailure failure = SqlFailure.of(cause);
            if (failure.passes()) {
                throw new IOException(database.describe(cause));
            }
            // The driver's exception may quote a password, so a new one says that a row is to blame.
            throw failure == SqlFailure.VALUE
                    ? new StreamException(database.describe(cause), new SQLDataException())
                    : new StreamException(database.describe(cause));
        }
    }

    private <T> T commit(Use use, Work<T> work) throws SQLException, IOException {
        AtomicBoolean isNew = new AtomicBoolean();
        Clients.Maker<Open, SQLException> maker = () -> {
            isNew.set(true);
            return new Open(connect(use));
        };
        try {
            return Clients.use(List.of(this, use), Open::isAlive, maker, open -> {
                T result = work.with(open.connection());
                open.connection().commit();
                return result;
            });
        } catch (SQLException e) {
            // PostgreSQL refuses the statements that a connection has prepared before a table was altered.
            if (!isNew.get() && "0A000".equals(e.getSQLState())) {
                return commit(use, work);
            }
            throw e;
        }
    }

    private Connection connect(Use use) throws SQLException, IOException {
        try {
            return database.connect(use);
        } catch (AkkordException e) {
            throw new StreamException(String.valueOf(e.getMessage()), e);
        }
    }

    private record Open(Connection connection) implements AutoCloseable {

        /** The server or a firewall may have dropped the connection while the stream ran on other workers. */
        boolean isAlive() {
            try {
                return connection.isValid(PING_SECONDS);
            } catch (SQLException e) {
                return e instanceof SQLFeatureNotSupportedException;
            }
        }

        @Override
        public void close() throws SQLException {
            connection.close();
        }
    }
}

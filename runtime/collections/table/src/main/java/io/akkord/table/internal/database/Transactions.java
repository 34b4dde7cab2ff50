package io.akkord.table.internal.database;

import io.akkord.api.RetryPolicy;
import io.akkord.api.Task;
import io.akkord.api.internal.Surroundings;
import io.akkord.table.internal.jdbc.Dialect;
import io.akkord.table.internal.jdbc.Outages;
import io.akkord.table.schema.TableException;
import io.akkord.table.source.jdbc.Database;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;

/**
 * The connection of one task. An error that may pass is an {@link IOException}, after which the task runs again, and any other is
 * a {@link TableException}. Neither has a cause, because a driver's message may quote the password.
 */
final class Transactions implements AutoCloseable {
    /** The statements of a commit take as long as the table is large. */
    static final Duration COMMIT_LIMIT = Duration.ofHours(6);

    private static final Duration USUAL_LIMIT = Duration.ofMinutes(5);
    private static final String RESOURCE = "the database";
    private static final RetryPolicy UNTIL_IT_ANSWERS =
            new RetryPolicy(Integer.MAX_VALUE, Duration.ofMillis(200), 2, Duration.ofSeconds(30)).on(IOException.class);

    /** Is done in a transaction. */
    interface Work<T> {
        T with(DatabaseSql sql) throws SQLException, IOException;
    }

    private final Database database;
    private final DatabaseSql sql;

    private Transactions(Database database, DatabaseSql sql) {
        this.database = database;
        this.sql = sql;
    }

    /** Makes a task wait through an outage. */
    static <T> Task<T> patiently(Task<T> task) {
        return task.withRetry(UNTIL_IT_ANSWERS);
    }

    static Transactions open(Database database) throws IOException {
        return open(database, USUAL_LIMIT);
    }

    /** @param limit is the time after which a silent connection counts as lost */
    static Transactions open(Database database, Duration limit) throws IOException {
        try {
            Surroundings.read(RESOURCE, () -> "connecting", () -> true);
            Connection connection = database.connect(false);
            try {
                return new Transactions(database, prepare(connection, limit));
            } catch (SQLException e) {
                connection.close();
                throw e;
            }
        } catch (SQLException e) {
            throw outage(database, e);
        } catch (NoSuchFileException | AccessDeniedException e) {
            throw new TableException(
                    "the password file " + e.getFile() + " is missing or not allowed; provide it on the workers", e);
        }
    }

    private static DatabaseSql prepare(Connection connection, Duration limit) throws SQLException {
        DatabaseSql sql = new DatabaseSql(connection, Dialect.of(connection));
        if (!sql.isPostgres() && sql.dialect() != Dialect.MYSQL) {
            throw new SQLException("tables can be written to PostgreSQL, MariaDB and MySQL, but not to "
                    + connection.getMetaData().getDatabaseProductName() + "; write files, and load those");
        }
        connection.setNetworkTimeout(Runnable::run, Math.toIntExact(limit.toMillis()));
        if (sql.isPostgres()) {
            connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
        } else {
            // Otherwise the server cuts values to fit, and takes the number 0 for a request to generate a key.
            sql.update("SET SESSION sql_mode = CONCAT_WS(',', NULLIF(@@sql_mode, ''), 'STRICT_ALL_TABLES',"
                    + " 'NO_AUTO_VALUE_ON_ZERO'), default_storage_engine = InnoDB");
        }
        return sql;
    }

    boolean isPostgres() {
        return sql.isPostgres();
    }

    <T> T read(String action, Work<T> work) throws IOException {
        return Surroundings.read(RESOURCE, () -> action, () -> run(work));
    }

    <T> T change(String action, Work<T> work) throws IOException {
        return Surroundings.write(RESOURCE, () -> action, () -> run(work));
    }

    private <T> T run(Work<T> work) throws IOException {
        try {
            try {
                T result = work.with(sql);
                sql.connection().commit();
                return result;
            } catch (SQLException | IOException | RuntimeException e) {
                rollBack();
                throw e;
            }
        } catch (SQLException e) {
            throw outage(database, e);
        }
    }

    private void rollBack() {
        try {
            sql.connection().rollback();
        } catch (SQLException ignored) {
            // The connection is lost, which ends its transaction too.
        }
    }

    /** Throws unless the error may pass. */
    private static IOException outage(Database database, SQLException thrown) throws IOException {
        SQLException cause = Outages.causeOf(thrown);
        if (!Outages.mayPass(cause)) {
            throw new TableException(database.describe(cause));
        }
        return new IOException(database.describe(cause));
    }

    @Override
    public void close() {
        try {
            sql.connection().close();
        } catch (SQLException ignored) {
            // Every transaction has ended, so nothing depends on this.
        }
    }
}

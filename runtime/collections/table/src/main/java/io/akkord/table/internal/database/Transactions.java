package io.akkord.table.internal.database;

import io.akkord.api.RetryPolicy;
import io.akkord.api.Task;
import io.akkord.api.internal.Surroundings;
import io.akkord.database.Connections.Use;
import io.akkord.database.Dialect;
import io.akkord.database.SqlFailure;
import io.akkord.database.Statements;
import io.akkord.table.internal.source.jdbc.Database;
import io.akkord.table.schema.TableException;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The connection of one task. An error that may pass is an {@link IOException}, after which the task runs again, and any other is
 * a {@link TableException}. Neither has a cause, because a driver's message may quote the password.
 */
final class Transactions implements AutoCloseable {
    private static final String RESOURCE = "the database";
    private static final RetryPolicy UNTIL_IT_ANSWERS =
            new RetryPolicy(Integer.MAX_VALUE, Duration.ofMillis(200), 2, Duration.ofSeconds(30)).on(IOException.class);

    /** Is done in a transaction. */
    interface Work<T> {
        T with(DatabaseSql sql) throws SQLException, IOException;
    }

    /** A table that each connection fills for itself. */
    record TemporaryTable(String name, Work<?> filling) {}

    private final Database database;
    private final Use use;
    private final Optional<TemporaryTable> temporary;
    private @Nullable DatabaseSql open;

    private Transactions(Database database, Use use, Optional<TemporaryTable> temporary) {
        this.database = database;
        this.use = use;
        this.temporary = temporary;
    }

    /** Makes a task wait through an outage. */
    static <T> Task<T> patiently(Task<T> task) {
        return task.withRetry(UNTIL_IT_ANSWERS);
    }

    static Transactions open(Database database) throws IOException {
        return open(database, Use.WRITE);
    }

    static Transactions open(Database database, Use use) throws IOException {
        return open(database, use, Optional.empty());
    }

    static Transactions open(Database database, Use use, Optional<TemporaryTable> temporary) throws IOException {
        return Surroundings.read(RESOURCE, () -> "connecting", () -> new Transactions(database, use, temporary));
    }

    boolean isPostgres() throws IOException {
        return run(DatabaseSql::isPostgres);
    }

    <T> T read(String action, Work<T> work) throws IOException {
        return Surroundings.read(RESOURCE, () -> action, () -> run(work));
    }

    <T> T change(String action, Work<T> work) throws IOException {
        return Surroundings.write(RESOURCE, () -> action, () -> run(work));
    }

    private <T> T run(Work<T> work) throws IOException {
        try {
            return SqlFailure.retryingLimits(() -> commit(work));
        } catch (SQLException e) {
            SQLException cause = SqlFailure.causeOf(e);
            if (SqlFailure.of(cause).passes()) {
                throw new IOException(database.describe(cause));
            }
            throw new TableException(database.describe(cause));
        }
    }

    /** An error may have ended the connection, so the next transaction gets a new one. */
    private <T> T commit(Work<T> work) throws SQLException, IOException {
        try {
            DatabaseSql sql = open == null ? connect() : open;
            T result = work.with(sql);
            sql.connection().commit();
            return result;
        } catch (SQLException | IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    private DatabaseSql connect() throws SQLException, IOException {
        Connection connection = database.connect(use);
        DatabaseSql sql = new DatabaseSql(connection, Dialect.of(connection));
        open = sql;
        if (!sql.isPostgres() && sql.dialect() != Dialect.MYSQL) {
            throw new SQLException("tables can be written to PostgreSQL, MariaDB and MySQL, but not to "
                    + connection.getMetaData().getDatabaseProductName() + "; write files, and load those");
        }
        if (temporary.isPresent()) {
            temporary.get().filling().with(sql);
            connection.commit();
        }
        return sql;
    }

    @Override
    public void close() {
        try (Connection connection = open == null ? null : open.connection()) {
            open = null;
            if (connection != null && temporary.isPresent()) {
                // A driver's pool would keep the table for the session's next user.
                connection.rollback();
                Statements.execute(
                        connection,
                        "DROP TEMPORARY TABLE IF EXISTS " + temporary.get().name());
            }
        } catch (SQLException ignored) {
            // The connection is lost, which ends its transaction too.
        }
    }
}

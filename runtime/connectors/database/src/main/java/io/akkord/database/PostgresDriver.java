package io.akkord.database;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.postgresql.PGConnection;
import org.postgresql.core.BaseConnection;
import org.postgresql.util.PSQLException;
import org.postgresql.util.ServerErrorMessage;

/** What PostgreSQL's own driver offers beyond JDBC. Only {@link #isOf} may be called for a connection of another driver. */
public final class PostgresDriver {

    private PostgresDriver() {}

    /** The driver need not be on the class path. */
    public static boolean isOf(Connection connection) throws SQLException {
        try {
            return connection.isWrapperFor(Class.forName("org.postgresql.PGConnection"));
        } catch (ClassNotFoundException absent) {
            return false;
        }
    }

    /** A pooler announces a process id of its own at the login, because it has to route cancellations. */
    public static boolean isPooled(Connection connection) throws SQLException {
        // A URL may have the driver name every prepared statement.
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT pg_backend_pid()")) {
            return row.next()
                    && row.getInt(1) != connection.unwrap(PGConnection.class).getBackendPID();
        }
    }

    /** A named statement would stay in the server's session, where the next client of a pooler may choose the same name. */
    static void nameNoStatements(Connection connection) throws SQLException {
        connection.unwrap(PGConnection.class).setPrepareThreshold(0);
    }

    /**
     * Runs {@code COPY ... FROM STDIN} in a transaction that has begun.
     *
     * @param rows are in UTF-8
     */
    public static void copy(Connection connection, String sql, byte[] rows) throws SQLException {
        try {
            connection.unwrap(PGConnection.class).getCopyAPI().copyIn(sql, new ByteArrayInputStream(rows));
        } catch (IOException e) {
            throw new SQLException(e.getMessage(), "08006", e);
        } catch (SQLException e) {
            ServerErrorMessage error = e instanceof PSQLException own ? own.getServerErrorMessage() : null;
            if (error == null) {
                throw e;
            }
            // The context may quote the whole row, and numbers it within this statement. Only its column helps.
            String column =
                    String.valueOf(error.getWhere()).replaceFirst("(?s)^COPY [^:]*?, column ([^:]*).*|.*", "$1");
            throw new SQLException(
                    (column.isEmpty() ? "" : "column " + column + ": ") + error.getMessage(), e.getSQLState());
        }
    }

    /**
     * Returns a blocking action that cancels the connection's statement, also after the driver has closed the socket. It is
     * needed for a commit that waits for a standby, to which the server applies no time limit.
     */
    public static Runnable cancellation(Connection connection) throws SQLException {
        BaseConnection driver = connection.unwrap(BaseConnection.class);
        return () -> {
            try {
                driver.getQueryExecutor().sendQueryCancel();
            } catch (SQLException ignored) {
                // The server is away, and its keep-alives will end the statement.
            }
        };
    }
}

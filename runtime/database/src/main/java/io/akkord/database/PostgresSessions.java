package io.akkord.persistence.connection;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;
import org.postgresql.PGConnection;
import org.postgresql.core.BaseConnection;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Prepares new connections. A direct connection gets session settings. Behind a pooler, the server's session is shared with
 * other programs, so nothing may outlast a transaction.
 */
public final class Sessions {

    private static final Logger LOG = LoggerFactory.getLogger(Sessions.class);

    /** The server soon notices a machine that is gone, whatever its own settings are, and releases its locks. */
    private static final String KEEP_ALIVE =
            "SET tcp_keepalives_idle = 5; SET tcp_keepalives_interval = 2; SET tcp_keepalives_count = 3";

    /** This covers a process that hangs in a transaction, whose machine still answers keep-alives. */
    static final String IDLE_LIMIT = "idle_in_transaction_session_timeout = '20s'";

    /** A lower limit of the user stays in force. */
    private static final String STATEMENT_LIMIT = """
            SELECT set_config(name, least(nullif(setting::int, 0), %s)::text, false)
            FROM pg_settings WHERE name = 'statement_timeout'""";

    /**
     * The server keeps the plan of a prepared statement. Without these settings, a plan that was made while a table was
     * small would go on scanning all of it. A scan that cannot be avoided gets a huge cost, which would trigger JIT
     * compilation. Behind a pooler no plan is kept.
     */
    private static final String USE_INDEXES = "SET enable_seqscan = off; SET enable_bitmapscan = off; SET jit = off";

    private Sessions() {}

    /**
     * Returns the connection to use in place of a new one, which is closed if this fails.
     *
     * @param isPatient whether the caller may pause for any time within a transaction
     */
    public static Connection prepare(Connection connection, boolean isPatient) throws SQLException {
        return prepare(connection, isPatient, "");
    }

    /** Prepares the connections of a source for a pool that repeats the same statements. */
    public static DataSource preparing(DataSource source) {
        return Forwarding.of(DataSource.class, source, (method, call) -> {
            Object result = call.proceed();
            return result instanceof Connection connection ? prepare(connection, false, USE_INDEXES) : result;
        });
    }

    private static Connection prepare(Connection connection, boolean isPatient, String settings) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            if (isPooled(connection)) {
                return PoolerConnection.of(connection, isPatient);
            }
            int limit = statementMillis(connection);
            statement.execute(String.join(
                    "; ",
                    KEEP_ALIVE,
                    settings,
                    isPatient ? "" : "SET " + IDLE_LIMIT,
                    limit == 0 ? "" : STATEMENT_LIMIT.formatted(limit)));
            return connection;
        } catch (SQLException e) {
            connection.close();
            throw e;
        }
    }

    /** A pooler announces a process id of its own at the login, because it has to route cancellations. */
    public static boolean isPooled(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT pg_backend_pid()")) {
            return row.next()
                    && row.getInt(1) != connection.unwrap(PGConnection.class).getBackendPID();
        }
    }

    /** A statement must end before the driver gives up its socket, or its server process would stay. Zero means no limit. */
    static int statementMillis(Connection connection) throws SQLException {
        return connection.getNetworkTimeout() / 6 * 5;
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
            } catch (SQLException e) {
                LOG.debug("an abandoned statement could not be cancelled", e);
            }
        };
    }
}

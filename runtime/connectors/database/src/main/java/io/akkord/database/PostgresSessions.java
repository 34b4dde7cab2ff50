package io.akkord.database;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import javax.sql.DataSource;

/**
 * Prepares new connections to PostgreSQL. Behind a pooler, the server's session is shared with other programs, so nothing may
 * outlast a transaction.
 */
public final class PostgresSessions {

    /** The server soon notices a machine that is gone, whatever its own settings are, and releases its locks. */
    private static final String KEEP_ALIVE =
            "SET tcp_keepalives_idle = 5; SET tcp_keepalives_interval = 2; SET tcp_keepalives_count = 3";

    /** This covers a process that hangs in a transaction, whose machine still answers keep-alives. */
    private static final String IDLE_LIMIT = "idle_in_transaction_session_timeout = '20s'";

    /** A task may compute between two statements. */
    private static final Duration IDLE_LIMIT_OF_TASKS = Duration.ofMinutes(5);

    private static final String USERS_LIMITS = """
            SELECT name, setting FROM pg_settings
            WHERE name IN ('statement_timeout', 'lock_timeout', 'idle_in_transaction_session_timeout')""";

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

    private PostgresSessions() {}

    /**
     * Returns the connection that the journal uses in place of a new one, which is closed if this fails. Most of its statements run
     * outside of transactions, so a direct connection gets session settings.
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
        try {
            if (PostgresDriver.isPooled(connection)) {
                PostgresDriver.nameNoStatements(connection);
                return PoolerConnection.of(
                        isPatient ? connection : LocalSettings.of(connection, "SET LOCAL " + IDLE_LIMIT));
            }
            int limit = Connections.statementMillis(connection);
            Statements.execute(
                    connection,
                    String.join(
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

    /** Only writers repeat a statement often enough to gain from a name for it. */
    static Connection prepare(Connection connection, Connections.Use use) throws SQLException {
        if (PostgresDriver.isOf(connection)) {
            if (use.writes() && !PostgresDriver.isPooled(connection)) {
                Statements.execute(connection, KEEP_ALIVE);
            } else {
                PostgresDriver.nameNoStatements(connection);
            }
        }
        return use == Connections.Use.QUERY
                ? connection
                : LocalSettings.of(connection, "SET TRANSACTION ISOLATION LEVEL READ COMMITTED" + limits(connection));
    }

    private static String limits(Connection connection) throws SQLException {
        Map<String, Long> limits = Statements.query(connection, USERS_LIMITS, 0, rows -> {
            Map<String, Long> users = new HashMap<>();
            while (rows.next()) {
                users.put(rows.getString(1), rows.getLong(2));
            }
            return users;
        });
        long statement = Connections.least(
                limits.getOrDefault("statement_timeout", 0L), Connections.statementMillis(connection));
        StringBuilder settings = new StringBuilder();
        limits.forEach((name, users) -> {
            long own = switch (name) {
                case "statement_timeout" -> statement;
                case "lock_timeout" -> Connections.lockMillis(statement);
                default -> IDLE_LIMIT_OF_TASKS.toMillis();
            };
            settings.append("; SET LOCAL ").append(name).append(" = ").append(Connections.least(users, own));
        });
        return settings.toString();
    }
}

package io.akkord.database;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.time.Duration;
import java.util.Properties;

/**
 * Opens connections that commit nothing by themselves. No setting outlasts a transaction of PostgreSQL, where a pooler may give the
 * session to another client, or a connection of MariaDB.
 */
public final class Connections {

    /** What a connection is for. */
    public enum Use {
        /** Runs a user's query once, under the database's own settings and for as long as it takes. */
        QUERY(Duration.ZERO),
        /** Repeats queries, each of which sees what was committed when it began. */
        POLL(Duration.ofMinutes(5)),
        WRITE(Duration.ofMinutes(5)),
        /** Writes with statements that take as long as a table is large. */
        LONG_WRITE(Duration.ofHours(6));

        /** The time after which a silent connection counts as lost, unless its URL sets a longer one. */
        private final Duration limit;

        Use(Duration limit) {
            this.limit = limit;
        }

        boolean writes() {
            return this == WRITE || this == LONG_WRITE;
        }
    }

    /** A frozen server accepts a connection, but never answers. */
    private static final int LOGIN_SECONDS = 60;

    private Connections() {}

    /** Closing the connection rolls its transaction back. The exception may quote the URL and the password. */
    public static Connection open(String url, Properties login, Use use) throws SQLException {
        Connection connection = connect(url, login);
        try {
            return rollingBack(prepare(connection, use));
        } catch (SQLException | RuntimeException e) {
            connection.close();
            throw e;
        }
    }

    /** Opens a connection without preparing its session. */
    public static Connection connect(String url, Properties given) throws SQLException {
        Properties properties = new Properties();
        if (url.startsWith("jdbc:postgresql:")) {
            properties.setProperty("tcpKeepAlive", "true");
            properties.setProperty("loginTimeout", Integer.toString(LOGIN_SECONDS));
        }
        properties.putAll(given);
        return DriverManager.getConnection(url, properties);
    }

    private static Connection prepare(Connection connection, Use use) throws SQLException {
        Dialect dialect = Dialect.of(connection);
        if (use != Use.QUERY) {
            limit(connection, use.limit);
        }
        if (use == Use.POLL
                && dialect != Dialect.POSTGRESQL
                && connection.getMetaData().supportsTransactionIsolationLevel(Connection.TRANSACTION_READ_COMMITTED)) {
            connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
        }
        Connection prepared = switch (dialect) {
            case POSTGRESQL -> PostgresSessions.prepare(connection, use);
            case MYSQL -> use == Use.QUERY ? connection : MySqlSessions.prepare(connection, use);
            default -> connection;
        };
        // In this order, PostgreSQL's driver makes each transaction read-only, and never the session.
        connection.setAutoCommit(false);
        // SQLite refuses the hint once it is open.
        if (!use.writes() && dialect != Dialect.SQLITE) {
            connection.setReadOnly(true);
        }
        return prepared;
    }

    private static void limit(Connection connection, Duration limit) throws SQLException {
        try {
            connection.setNetworkTimeout(
                    Runnable::run, Math.max(connection.getNetworkTimeout(), Math.toIntExact(limit.toMillis())));
        } catch (SQLFeatureNotSupportedException ignored) {
            // It waits as long as its URL says.
        }
    }

    /** Some drivers commit what is open when they are closed. */
    private static Connection rollingBack(Connection connection) {
        return Forwarding.of(Connection.class, connection, (method, call) -> {
            if (!method.getName().equals("close")) {
                return call.proceed();
            }
            try (connection) {
                connection.rollback();
            } catch (SQLException ignored) {
                // The connection is lost, which ends its transaction too.
            }
            return null;
        });
    }

    /** A statement must end before the driver gives up its socket, or its server process would stay. Zero means no limit. */
    static int statementMillis(Connection connection) throws SQLException {
        return connection.getNetworkTimeout() / 6 * 5;
    }

    /** A wait for a lock must end before its statement does, so that it counts as a conflict and is repeated. */
    static long lockMillis(long statementMillis) {
        return Math.max(1, statementMillis * 3 / 4);
    }

    /** Returns the stricter of a user's limit, which is zero for none, and Akkord's. */
    static long least(long users, long own) {
        return users == 0 ? own : Math.min(users, own);
    }
}

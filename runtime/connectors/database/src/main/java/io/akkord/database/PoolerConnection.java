package io.akkord.database;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Limits the time of statements through a pooler, also of those outside of transactions, without a setting in the server's session. */
final class PoolerConnection {

    private static final String OUTCOME_UNKNOWN = "08007";

    private PoolerConnection() {}

    static Connection of(Connection connection) {
        return Forwarding.of(Connection.class, connection, (method, call) -> {
            Object result = call.proceed();
            return result instanceof Statement statement
                    ? limited(method.getReturnType(), statement, Connections.statementMillis(connection))
                    : result;
        });
    }

    private static Object limited(Class<?> type, Statement statement, int millis) throws SQLException {
        statement.setQueryTimeout(millis == 0 ? 0 : Math.max(1, millis / 1000));
        return Forwarding.of(
                type,
                statement,
                (method, call) -> method.getName().startsWith("execute") ? execute(statement, call) : call.proceed());
    }

    /** A commit that is cancelled while it waits for a synchronous standby reports success, with only a warning. */
    private static @Nullable Object execute(Statement statement, Forwarding.Call call) throws Throwable {
        long started = System.nanoTime();
        Object result = call.proceed();
        long limit = TimeUnit.SECONDS.toNanos(statement.getQueryTimeout());
        SQLWarning warning = statement.getWarnings();
        // The driver's timer is less exact than this clock.
        if (warning != null && limit > 0 && System.nanoTime() - started > limit / 2) {
            throw new SQLException("the commit was not confirmed in time: " + warning.getMessage(), OUTCOME_UNKNOWN);
        }
        return result;
    }
}

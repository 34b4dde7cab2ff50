package io.akkord.persistence.connection;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.postgresql.core.BaseConnection;
import org.postgresql.core.TransactionState;

/** Gives a connection through a pooler the time limits of a direct one, without leaving any state in the server's session. */
record PoolerConnection(BaseConnection driver, boolean isPatient) {

    private static final String OUTCOME_UNKNOWN = "08007";

    static Connection of(Connection connection, boolean isPatient) throws SQLException {
        PoolerConnection pooled = new PoolerConnection(connection.unwrap(BaseConnection.class), isPatient);
        pooled.driver.setPrepareThreshold(0);
        return Forwarding.of(Connection.class, connection, (method, call) -> {
            Object result = call.proceed();
            return result instanceof Statement statement ? pooled.limited(method.getReturnType(), statement) : result;
        });
    }

    private Object limited(Class<?> type, Statement statement) throws SQLException {
        int millis = Sessions.statementMillis(driver);
        statement.setQueryTimeout(millis == 0 ? 0 : Math.max(1, millis / 1000));
        return Forwarding.of(
                type,
                statement,
                (method, call) -> method.getName().startsWith("execute") ? execute(statement, call) : call.proceed());
    }

    /** A commit that is cancelled while it waits for a synchronous standby reports success, with only a warning. */
    private @Nullable Object execute(Statement statement, Forwarding.Call call) throws Throwable {
        limitTransaction();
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

    private void limitTransaction() throws SQLException {
        if (!isPatient && !driver.getAutoCommit() && driver.getTransactionState() == TransactionState.IDLE) {
            try (Statement statement = driver.createStatement()) {
                statement.execute("SET LOCAL " + Sessions.IDLE_LIMIT);
            }
        }
    }
}

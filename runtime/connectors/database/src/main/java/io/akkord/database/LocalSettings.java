package io.akkord.database;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;

/** Begins each transaction of a connection to PostgreSQL with settings that end with it. */
final class LocalSettings {
    private final Connection connection;
    private final String settings;
    private boolean isInTransaction;

    private LocalSettings(Connection connection, String settings) {
        this.connection = connection;
        this.settings = settings;
    }

    /** @param settings are statements such as {@code SET LOCAL} */
    static Connection of(Connection connection, String settings) {
        LocalSettings local = new LocalSettings(connection, settings);
        return Forwarding.of(Connection.class, connection, (method, call) -> {
            switch (method.getName()) {
                case "commit", "rollback" -> local.isInTransaction &= method.getParameterCount() > 0;
                case "setAutoCommit" -> local.isInTransaction = false;
                case "setSavepoint" -> local.begin();
                default -> {}
            }
            Object result = call.proceed();
            return result instanceof Statement ? local.beginning(method.getReturnType(), result) : result;
        });
    }

    private Object beginning(Class<?> type, Object statement) {
        return Forwarding.of(type, statement, (method, call) -> {
            if (method.getName().startsWith("execute")) {
                begin();
            }
            return call.proceed();
        });
    }

    private void begin() throws SQLException {
        if (!isInTransaction && !connection.getAutoCommit()) {
            isInTransaction = true;
            Statements.execute(connection, settings);
        }
    }
}

package io.akkord.jdbc;

import io.akkord.table.internal.statement.SqlSession;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/**
 * Undoes the definitions of a connection at a rollback, and when a pool takes the connection back. Nothing else can change,
 * because the driver writes no files. The caller holds the lock of the connection's statements.
 */
final class Transactions {
    private final SqlSession sql;
    private SqlSession.@Nullable Savepoint transaction;
    private SqlSession.@Nullable Savepoint request;
    private boolean hasAutoCommitted;

    Transactions(SqlSession sql) {
        this.sql = sql;
    }

    /** As JDBC demands, a change of the mode commits. */
    void setAutoCommit(boolean isOn) {
        if (isOn != (transaction == null)) {
            begin(isOn);
        }
    }

    void noteDefinition() {
        hasAutoCommitted = transaction == null;
    }

    void commit() {
        begin(transaction == null);
    }

    /** Many tools roll back in any mode, so this is refused only if there is something that it fails to undo. */
    void rollback() throws SQLException {
        if (transaction != null) {
            transaction.restore();
        } else if (hasAutoCommitted) {
            hasAutoCommitted = false;
            throw new SQLException(
                    "nothing was rolled back, because auto-commit has committed the connection's definitions; call"
                            + " setAutoCommit(false) before making them",
                    "25000");
        }
    }

    void beginRequest() {
        if (request == null) {
            request = sql.save();
        }
    }

    void endRequest() {
        SqlSession.Savepoint ended = request;
        request = null;
        if (ended != null) {
            ended.restore();
            ended.release();
            commit();
        }
    }

    private void begin(boolean isAutoCommit) {
        SqlSession.Savepoint ended = transaction;
        transaction = isAutoCommit ? null : sql.save();
        hasAutoCommitted = false;
        if (ended != null) {
            ended.release();
        }
    }
}

package io.akkord.table.internal.jdbc;

import io.akkord.database.Dialect;
import io.akkord.database.Publications;
import io.akkord.database.SqlFailure;
import io.akkord.database.Statements;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The table {@code akkord_batches}, which holds one number for each series of writes. A transaction that changes the number
 * together with the user's rows happens once, and excludes others of its series until it ends.
 */
public record Batches(Connection connection) {
    private static final String TABLE = "akkord_batches";

    /** Adds a series unless it exists. This may end the transaction, so it comes before all other changes. */
    public void enrol(String series, long number) throws SQLException {
        try {
            Optional<List<Long>> found = find(series);
            // The table is only created if it is missing, because that needs another privilege.
            if (found.isEmpty()) {
                create();
            }
            if (found.orElse(List.of()).isEmpty()) {
                Statements.update(connection, "INSERT INTO " + TABLE + " VALUES (?, ?)", series, number);
                connection.commit();
            }
        } catch (SQLException e) {
            if (SqlFailure.isDuplicate(e)) {
                throw new SQLTransientException("another writer has started concurrently: " + e.getMessage());
            }
            throw e;
        }
    }

    private void create() throws SQLException {
        Dialect dialect = Dialect.of(connection);
        String create = dialect.createIfMissing(TABLE) + " (series VARCHAR(100) PRIMARY KEY, batch BIGINT NOT NULL)";
        if (dialect == Dialect.POSTGRESQL) {
            Publications.createUnlessSubscribed(connection, create, "as this user, with: " + create);
        } else {
            Statements.update(connection, create);
        }
    }

    /** Rolls the transaction back if the table does not exist. */
    public OptionalLong numberOf(String series) throws SQLException {
        return find(series).orElse(List.of()).stream()
                .mapToLong(Long::longValue)
                .findFirst();
    }

    /** Sets the number if it is now within the bounds, which are inclusive, and returns whether it was. */
    public boolean replace(String series, long least, long most, long number) throws SQLException {
        String sql = "UPDATE " + TABLE + " SET batch = ? WHERE series = ? AND batch >= ? AND batch <= ?";
        return Statements.update(connection, sql, number, series, least, most) > 0;
    }

    public void increment(String series) throws SQLException {
        Statements.update(connection, "UPDATE " + TABLE + " SET batch = batch + 1 WHERE series = ?", series);
    }

    /** Returns nothing if the table does not exist. */
    private Optional<List<Long>> find(String series) throws SQLException {
        String sql = "SELECT batch FROM " + TABLE + " WHERE series = ?";
        try {
            return Optional.of(Statements.query(connection, sql, 0, Statements.eachRow(row -> row.getLong(1)), series));
        } catch (SQLException unreadable) {
            if (!Dialect.of(connection).isMissingTable(unreadable)) {
                throw unreadable;
            }
            connection.rollback();
            return Optional.empty();
        }
    }
}

package io.akkord.table.internal.database;

import io.akkord.table.internal.jdbc.Batches;
import io.akkord.table.internal.jdbc.Dialect;
import io.akkord.table.internal.jdbc.Identifiers;
import io.akkord.table.internal.jdbc.Statements;
import io.akkord.table.internal.jdbc.TargetColumn;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Runs statements in the current transaction, and answers questions about the tables of PostgreSQL or MariaDB. */
record DatabaseSql(Connection connection, Dialect dialect) {
    private static final int DROP_SECONDS = 10;

    boolean isPostgres() {
        return dialect == Dialect.POSTGRESQL;
    }

    Batches batches() {
        return new Batches(connection);
    }

    long update(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            return statement.executeLargeUpdate(sql);
        }
    }

    /** Returns the first column of a query. */
    List<String> texts(String sql, Object... values) throws SQLException {
        return Statements.query(connection, sql, 0, Statements.eachRow(row -> row.getString(1)), values);
    }

    List<String> quoted(List<String> names) throws SQLException {
        List<String> quoted = new ArrayList<>();
        for (String name : names) {
            quoted.add(Statements.quote(connection, name));
        }
        return quoted;
    }

    /** Returns nothing, and rolls the transaction back, if the table does not exist. */
    Optional<List<TargetColumn>> columnsOf(String table) throws SQLException {
        try {
            return Optional.of(TargetColumn.allOf(connection, table));
        } catch (SQLException unreadable) {
            if (!dialect.isMissingTable(unreadable)) {
                throw unreadable;
            }
            connection.rollback();
            return Optional.empty();
        }
    }

    long epochSeconds() throws SQLException {
        return Long.parseLong(
                texts(isPostgres() ? "SELECT extract(epoch FROM now())::bigint" : "SELECT UNIX_TIMESTAMP()")
                        .get(0));
    }

    /** Returns the schema in which a table is, or would be created. */
    String schemaOf(String table) throws SQLException {
        List<String> parts = Identifiers.parts(table);
        if (parts.size() > 1) {
            return parts.get(parts.size() - 2);
        }
        String onSearchPath = "SELECT coalesce((SELECT nspname FROM pg_class c JOIN pg_namespace n"
                + " ON n.oid = c.relnamespace WHERE c.oid = to_regclass(?)), current_schema())";
        return (isPostgres() ? texts(onSearchPath, table) : texts("SELECT DATABASE()")).get(0);
    }

    /** Lists tables of the connection's own schema. */
    List<String> tablesStartingWith(String prefix) throws SQLException {
        return texts(
                "SELECT table_name FROM information_schema.tables WHERE table_name LIKE ? AND table_schema = "
                        + (isPostgres() ? "current_schema()" : "DATABASE()"),
                prefix + "%");
    }

    /** Returns the engine of a table whose changes a rollback would not undo. */
    Optional<String> engineWithoutTransactions(String table) throws SQLException {
        String sql = "SELECT t.engine FROM information_schema.tables t JOIN information_schema.engines e"
                + " ON e.engine = t.engine WHERE t.table_schema = ? AND t.table_name = ? AND e.transactions <> 'YES'";
        return isPostgres()
                ? Optional.empty()
                : texts(sql, schemaOf(table), lastPart(table)).stream().findFirst();
    }

    /** Returns the other tables whose rows a foreign key deletes or changes when rows of this table are deleted. */
    List<String> tablesFollowingDeletes(String table) throws SQLException {
        return isPostgres()
                ? texts(
                        "SELECT DISTINCT conrelid::regclass::text FROM pg_constraint WHERE confrelid = to_regclass(?)"
                                + " AND conrelid <> confrelid AND confdeltype IN ('c', 'n', 'd')",
                        table)
                : texts(
                        "SELECT DISTINCT table_name FROM information_schema.referential_constraints"
                                + " WHERE unique_constraint_schema = ? AND referenced_table_name = ?"
                                + " AND NOT (table_name = referenced_table_name"
                                + " AND constraint_schema = unique_constraint_schema)"
                                + " AND delete_rule IN ('CASCADE', 'SET NULL', 'SET DEFAULT')",
                        schemaOf(table),
                        lastPart(table));
    }

    /** The transaction of a frozen worker may hold a table, which a later write then drops. */
    void dropUnlessInUse(List<String> tables) throws SQLException {
        update(
                isPostgres()
                        ? "SET LOCAL lock_timeout = '" + DROP_SECONDS + "s'"
                        : "SET lock_wait_timeout = " + DROP_SECONDS);
        try {
            update("DROP TABLE IF EXISTS " + String.join(", ", tables));
        } catch (SQLException e) {
            boolean isLocked = isPostgres() ? "55P03".equals(e.getSQLState()) : e.getErrorCode() == 1205;
            if (!isLocked) {
                throw e;
            }
            connection.rollback();
        }
    }

    private static String lastPart(String table) {
        List<String> parts = Identifiers.parts(table);
        return parts.get(parts.size() - 1);
    }
}

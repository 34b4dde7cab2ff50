package io.akkord.table.internal.database;

import io.akkord.database.Dialect;
import io.akkord.database.Identifiers;
import io.akkord.database.Publications;
import io.akkord.database.SqlFailure;
import io.akkord.database.Statements;
import io.akkord.table.internal.jdbc.Batches;
import io.akkord.table.internal.jdbc.TargetColumn;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientException;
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
        return Statements.texts(connection, sql, values);
    }

    /** Returns the first column of a query whose parameters are the schema and the name of a table. */
    List<String> textsAbout(String table, String sql) throws SQLException {
        return texts(sql, schemaOf(table), Identifiers.parts(table).getLast());
    }

    /** Adds up the second column of a query. */
    long sum(String sql) throws SQLException {
        return Statements.query(connection, sql, 0, Statements.eachRow(row -> row.getLong(2))).stream()
                .mapToLong(Long::longValue)
                .sum();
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
                        .getFirst());
    }

    /** Returns the schema in which a table is, or would be created. */
    String schemaOf(String table) throws SQLException {
        List<String> parts = Identifiers.parts(table);
        if (parts.size() > 1) {
            return parts.get(parts.size() - 2);
        }
        String onSearchPath = "SELECT coalesce((SELECT nspname FROM pg_class c JOIN pg_namespace n"
                + " ON n.oid = c.relnamespace WHERE c.oid = to_regclass(?)), current_schema())";
        return (isPostgres() ? texts(onSearchPath, table) : texts("SELECT DATABASE()")).getFirst();
    }

    /** Lists tables of a schema, by default of the connection's own. */
    List<String> tablesStartingWith(String prefix, Optional<String> schema) throws SQLException {
        String query = "SELECT table_name FROM information_schema.tables WHERE table_name LIKE ? AND table_schema = ";
        return schema.isPresent()
                ? texts(query + "?", prefix + "%", schema.get())
                : texts(query + (isPostgres() ? "current_schema()" : "DATABASE()"), prefix + "%");
    }

    /** Returns the engine of a table whose changes a rollback would not undo. */
    Optional<String> engineWithoutTransactions(String table) throws SQLException {
        String sql = "SELECT t.engine FROM information_schema.tables t JOIN information_schema.engines e"
                + " ON e.engine = t.engine WHERE t.table_schema = ? AND t.table_name = ? AND e.transactions <> 'YES'";
        return isPostgres() ? Optional.empty() : textsAbout(table, sql).stream().findFirst();
    }

    /** Runs a statement that gives a table its name. If another writer was faster, the next attempt finds that table. */
    void create(String table, String statement) throws SQLException {
        try {
            if (isPostgres()) {
                Publications.createUnlessSubscribed(connection, statement, "and append to them, with: " + statement);
            } else {
                update(statement);
            }
        } catch (SQLException e) {
            if (SqlFailure.isDuplicate(e)) {
                throw new SQLTransientException("another writer has just created the table " + table);
            }
            throw e;
        }
    }

    /** Leaves a table of PostgreSQL to its owner. Row security without a policy also holds against later grants. */
    void makePrivate(String table) throws SQLException {
        List<String> grantees = texts(
                "SELECT DISTINCT CASE grantee WHEN 0 THEN 'PUBLIC' ELSE grantee::regrole::text END"
                        + " FROM pg_class, aclexplode(relacl) WHERE oid = ?::regclass AND grantee <> relowner",
                table);
        if (!grantees.isEmpty()) {
            update("REVOKE ALL ON " + table + " FROM " + String.join(", ", grantees));
        }
        update("ALTER TABLE " + table + " ENABLE ROW LEVEL SECURITY");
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
            if (SqlFailure.of(e) != SqlFailure.CONFLICT) {
                throw e;
            }
            connection.rollback();
        }
    }
}

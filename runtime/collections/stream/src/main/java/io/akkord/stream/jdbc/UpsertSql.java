package io.akkord.stream.jdbc;

import io.akkord.database.Dialect;
import io.akkord.database.Statements;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds the statements that write rows into a table. All names are written as SQL needs them.
 *
 * @param rest are the columns that are written besides the key
 */
record UpsertSql(Dialect dialect, String table, List<String> key, List<String> rest) {

    /** @param parameters names the column of each parameter */
    record Command(String sql, List<String> parameters) {}

    private static final String POSTGRESQL_INDEXES = """
            SELECT i.indexrelid AS key_name, a.attname AS column_name, NULL AS sub_part
            FROM pg_index i JOIN pg_class t ON t.oid = i.indrelid
              JOIN pg_attribute a ON a.attrelid = t.oid AND a.attnum = ANY (i.indkey[0:i.indnkeyatts - 1])
            WHERE t.oid = ?::regclass AND NOT t.relhasrules AND (t.relkind = 'p' OR NOT t.relhassubclass)
              AND i.indisunique AND i.indisvalid AND i.indimmediate AND i.indpred IS NULL AND i.indexprs IS NULL""";

    Command update() {
        return new Command(
                "UPDATE " + table + " SET " + each(assigned(), "%s = ?", ", ") + whereKey(), both(assigned(), key));
    }

    Command insertIfAbsent() {
        String from = switch (dialect) {
            case MYSQL -> " FROM DUAL";
            case HSQLDB -> " FROM (VALUES (0))";
            default -> "";
        };
        // The hint usually keeps MariaDB's driver from using its bulk protocol, in which the server refuses this
        // statement.
        return new Command(
                "/*client prepare*/" + insert() + " SELECT " + each(all(), "?", ", ") + from
                        + " WHERE NOT EXISTS (SELECT 1 FROM " + table + whereKey() + ")",
                both(all(), key));
    }

    /** Returns the database's own upsert, if that finds a row by the key and by nothing else. */
    Optional<Command> upsert(Connection connection) throws SQLException {
        String values = " VALUES (" + each(all(), "?", ", ") + ")";
        String sql = null;
        if (dialect == Dialect.POSTGRESQL && uniqueIndexes(connection).contains(Set.copyOf(key))) {
            sql = insert() + values + " ON CONFLICT (" + String.join(", ", key) + ") DO UPDATE SET "
                    + each(assigned(), "%1$s = EXCLUDED.%1$s", ", ");
        } else if (dialect == Dialect.MYSQL
                // A conflict in any other unique index would overwrite the row of another key.
                && uniqueIndexes(connection).equals(Set.of(Set.copyOf(key)))) {
            sql = insert() + values + " ON DUPLICATE KEY UPDATE " + each(assigned(), "%1$s = VALUES(%1$s)", ", ");
        } else if (dialect == Dialect.SQL_SERVER) {
            String columns = " (" + String.join(", ", all()) + ")";
            sql = "MERGE INTO " + table + " WITH (HOLDLOCK) AS t USING (" + values + ") AS s" + columns
                    + " ON " + each(key, "t.%1$s = s.%1$s", " AND ")
                    + " WHEN MATCHED THEN UPDATE SET " + each(assigned(), "%1$s = s.%1$s", ", ")
                    + " WHEN NOT MATCHED THEN INSERT" + columns + " VALUES (" + each(all(), "s.%s", ", ") + ");";
        }
        return Optional.ofNullable(sql).map(text -> new Command(text, all()));
    }

    /** Whether no index keeps another writer from inserting the same key. It is known only for PostgreSQL and MySQL. */
    boolean lacksUniqueKey(Connection connection) throws SQLException {
        return (dialect == Dialect.POSTGRESQL || dialect == Dialect.MYSQL)
                && uniqueIndexes(connection).stream().noneMatch(key::containsAll);
    }

    /** Returns the columns of each index. A prefix of a column or an expression has a name that no column has. */
    private Set<Set<String>> uniqueIndexes(Connection connection) throws SQLException {
        Statements.Reader<Set<Set<String>>> reader = rows -> {
            Map<String, Set<String>> indexes = new HashMap<>();
            while (rows.next()) {
                String column = rows.getObject("sub_part") == null ? rows.getString("column_name") : null;
                indexes.computeIfAbsent(rows.getString("key_name"), name -> new HashSet<>())
                        .add(column == null ? "" : Statements.quote(connection, column));
            }
            return Set.copyOf(indexes.values());
        };
        return dialect == Dialect.POSTGRESQL
                ? Statements.query(connection, POSTGRESQL_INDEXES, 0, reader, table)
                : Statements.query(connection, "SHOW INDEX FROM " + table + " WHERE Non_unique = 0", 0, reader);
    }

    private String insert() {
        return "INSERT INTO " + table + " (" + String.join(", ", all()) + ")";
    }

    private String whereKey() {
        return " WHERE " + each(key, "%s = ?", " AND ");
    }

    private List<String> assigned() {
        return rest.isEmpty() ? key : rest;
    }

    private List<String> all() {
        return both(key, rest);
    }

    private static List<String> both(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    private static String each(List<String> columns, String format, String separator) {
        return columns.stream().map(format::formatted).collect(Collectors.joining(separator));
    }
}

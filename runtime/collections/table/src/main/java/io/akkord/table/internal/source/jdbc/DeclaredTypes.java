package io.akkord.table.internal.source.jdbc;

import io.akkord.database.Dialect;
import io.akkord.database.Statements;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.operand.DatabaseTexts;
import io.akkord.table.schema.Column;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds the types that the metadata of JDBC does not tell, so that a query over a database gives the database's own answers. */
record DeclaredTypes(Connection connection, String query) {
    /** Leaves room for finer values that arrive later, and lets four such numbers be multiplied. */
    private static final int LEAST_SCALE = 6;

    /** PostgreSQL gives a quotient at least this many places, and up to {@link JdbcColumn#OPEN_SCALE} depending on its size. */
    private static final int SCALE_OF_QUOTIENTS = 16;

    /** @param measures whether the query may be run to find the scales of its numbers */
    List<Column> of(List<JdbcColumn> found, boolean measures) throws SQLException {
        Dialect dialect = Dialect.of(connection);
        Map<JdbcColumn, String> decimals = measures && dialect == Dialect.POSTGRESQL ? measure(found) : Map.of();
        List<Column> columns = new ArrayList<>();
        for (JdbcColumn column : found) {
            String type = decimals.containsKey(column) ? decimals.get(column) : typeOf(column, dialect);
            columns.add(new Column(column.column().name(), type));
        }
        return List.copyOf(columns);
    }

    private String typeOf(JdbcColumn column, Dialect dialect) throws SQLException {
        String plain = column.column().type();
        if (column.isYear()) {
            return "INTEGER";
        } else if (!plain.equals("VARCHAR") || dialect == Dialect.SQLITE) {
            return plain;
        }
        return switch (column.typeName()) {
            case "bpchar", "char", "nchar", "character" -> DatabaseTexts.PADDED;
            case "uuid" -> "UUID";
            case "text", "varchar" -> plain;
            default -> dialect == Dialect.POSTGRESQL ? enumOrText(column) : plain;
        };
    }

    private String enumOrText(JdbcColumn column) throws SQLException {
        // The driver quotes a name only together with its schema.
        String name = column.exactTypeName();
        List<String> labels = Statements.query(
                connection,
                "SELECT enumlabel FROM pg_enum WHERE enumtypid = to_regtype(?) ORDER BY enumsortorder",
                0,
                Statements.eachRow(row -> row.getString(1)),
                name.startsWith("\"") ? name : Sql.name(name));
        return labels.isEmpty() ? "VARCHAR" : "ENUM(" + Sql.list(labels, Sql::text) + ")";
    }

    /** A numeric without a precision gets the scale that all values of its column need. */
    private Map<JdbcColumn, String> measure(List<JdbcColumn> all) throws SQLException {
        List<JdbcColumn> open = all.stream().filter(JdbcColumn::isOpenDecimal).toList();
        Map<JdbcColumn, String> types = new HashMap<>();
        if (open.isEmpty()) {
            return types;
        }
        String measures = Sql.list(
                open, column -> "max(scale(c%1$s)), length(trunc(max(abs(c%1$s)))::text)".formatted(column.index()));
        String names = Sql.list(all, column -> "c" + column.index());
        try (Statement statement = connection.createStatement();
                ResultSet row =
                        statement.executeQuery("SELECT " + measures + " FROM (" + query + "\n) q(" + names + ")")) {
            row.next();
            for (int i = 0; i < open.size(); i++) {
                types.put(open.get(i), decimal(row.getInt(2 * i + 1), row.getInt(2 * i + 2)));
            }
        } catch (SQLException e) {
            if (!JdbcScan.isDataException(e)) {
                throw e;
            }
            // A filter or a limit may keep an action away from the row that cannot be computed.
            connection.rollback();
        }
        return types;
    }

    private static String decimal(int places, int wholeDigits) {
        int wanted = Math.max(places, places < SCALE_OF_QUOTIENTS ? LEAST_SCALE : JdbcColumn.OPEN_SCALE);
        int scale = Math.max(0, Math.min(wanted, JdbcColumn.MAX_PRECISION - wholeDigits));
        return "DECIMAL(" + JdbcColumn.MAX_PRECISION + "," + scale + ")";
    }
}

package io.akkord.table.internal.database;

import io.akkord.table.internal.value.Names;
import io.akkord.table.internal.value.SqlType;
import io.akkord.table.schema.Column;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Chooses the types of a table that a write creates. */
record NewColumns(DatabaseSql sql, List<Column> columns, List<String> keys) {
    /** InnoDB indexes at most 3,072 bytes, and reserves four for each character. */
    private static final int KEY_CHARACTERS = 700;

    List<String> definitions() throws SQLException {
        List<String> names = sql.quoted(Names.of(columns));
        List<String> definitions = new ArrayList<>();
        for (Column column : columns) {
            SqlType type = SqlType.parse(column.type());
            definitions.add(names.get(definitions.size()) + " "
                    + (sql.isPostgres() ? inPostgres(type) : inMariaDb(type, keys.contains(column.name()))));
        }
        return definitions;
    }

    private static String inPostgres(SqlType type) {
        if (type.kind() != SqlType.Kind.SCALAR) {
            // Arrays of several dimensions must be rectangular.
            boolean isArray = type.kind() == SqlType.Kind.LIST && type.child(0).kind() == SqlType.Kind.SCALAR;
            return isArray ? inPostgres(type.child(0)) + "[]" : "jsonb";
        }
        return switch (type.text()) {
            case "BIGNUM" -> "numeric";
            case "FLOAT" -> "real";
            case "BLOB" -> "bytea";
            case "TIME", "TIME_NS" -> "time";
            case "TIMESTAMP", "TIMESTAMP_S", "TIMESTAMP_MS", "TIMESTAMP_NS" -> "timestamp";
            case "TIMESTAMP WITH TIME ZONE", "TIMESTAMPTZ_NS" -> "timestamptz";
            case "TIME WITH TIME ZONE", "UUID", "INTERVAL" -> type.text();
            case "JSON" -> "jsonb";
            default -> standard(type.text(), "text");
        };
    }

    private String inMariaDb(SqlType type, boolean isKey) throws SQLException {
        int length = KEY_CHARACTERS / Math.max(1, keys.size());
        boolean isMariaDb =
                sql.connection().getMetaData().getDatabaseProductName().equals("MariaDB");
        // The default collation would take keys that differ in their case, accents or last spaces for the same.
        String text = isKey
                ? "VARCHAR(" + length + ") COLLATE " + (isMariaDb ? "utf8mb4_nopad_bin" : "utf8mb4_0900_bin")
                : "LONGTEXT CHARACTER SET utf8mb4";
        return switch (type.kind() == SqlType.Kind.SCALAR ? type.text() : "JSON") {
            case "BIGNUM" -> "DECIMAL(65,0)";
            // The server shows only six digits of a FLOAT.
            case "FLOAT" -> "DOUBLE";
            case "BLOB" -> isKey ? "VARBINARY(" + length + ")" : "LONGBLOB";
            case "TIME", "TIME_NS" -> "TIME(6)";
            case "TIMESTAMP",
                    "TIMESTAMP_S",
                    "TIMESTAMP_MS",
                    "TIMESTAMP_NS",
                    "TIMESTAMP WITH TIME ZONE",
                    "TIMESTAMPTZ_NS" -> "DATETIME(6)";
            case "UUID" -> "CHAR(36)";
            case "JSON" -> "JSON";
            default -> standard(type.text(), text);
        };
    }

    private static String standard(String type, String otherwise) {
        return switch (type) {
            case "BOOLEAN", "DATE" -> type;
            case "TINYINT", "UTINYINT", "SMALLINT" -> "SMALLINT";
            case "USMALLINT", "INTEGER" -> "INTEGER";
            case "UINTEGER", "BIGINT" -> "BIGINT";
            case "UBIGINT" -> "DECIMAL(20,0)";
            case "HUGEINT", "UHUGEINT" -> "DECIMAL(39,0)";
            case "DOUBLE" -> "DOUBLE PRECISION";
            default -> type.startsWith("DECIMAL") ? type : otherwise;
        };
    }
}

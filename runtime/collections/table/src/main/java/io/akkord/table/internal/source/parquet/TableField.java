package io.akkord.table.internal.source.parquet;

import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.value.SqlType;
import io.akkord.table.schema.Column;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A column of a table, or a part of one, and how to find it in a Parquet file.
 *
 * @param children the fields of a struct, the element of a list, or the key and the value of a map
 * @param id it decides in a file that has field ids, unless it is {@link #NO_ID}
 * @param storedNames what files may call it otherwise
 * @param fallback SQL for its value in a file that lacks it
 */
public record TableField(
        String name,
        String type,
        List<TableField> children,
        int id,
        List<String> storedNames,
        String fallback,
        Reading reading) {
    public static final int NO_ID = -1;

    /** How a stored value becomes one of the field's type. */
    public enum Reading {
        /** A value that the type cannot hold is an error. */
        EXACT,
        /** The user has chosen the type, so a value may be rounded. */
        CAST,
        /** The value is the position of the row in its file. */
        ROW_NUMBER,
        /** A query that needs the field fails; {@code fallback} says what it is. */
        REFUSED
    }

    /** Returns a field that is found by its name, as are those within it. */
    public static TableField of(String name, SqlType type, Reading reading) {
        List<TableField> children = IntStream.range(0, type.children().size())
                .mapToObj(i -> of(type.names().isEmpty() ? name : type.names().get(i), type.child(i), reading))
                .toList();
        return new TableField(name, type.toString(), children, NO_ID, List.of(name), "NULL", reading);
    }

    public static TableField scalar(String name, String type) {
        return of(name, SqlType.scalar(type), Reading.EXACT);
    }

    public static TableField nested(String name, SqlType.Kind kind, List<TableField> children) {
        if (children.isEmpty()) {
            return refused(name, "a struct without fields");
        }
        SqlType type = SqlType.nested(
                kind,
                children.stream().map(TableField::name).toList(),
                children.stream().map(child -> SqlType.scalar(child.type)).toList());
        return new TableField(name, type.toString(), children, NO_ID, List.of(name), "NULL", Reading.EXACT);
    }

    /** @param what such as "the type geography" */
    public static TableField refused(String name, String what) {
        return new TableField(name, "VARCHAR", List.of(), NO_ID, List.of(name), what, Reading.REFUSED);
    }

    public TableField storedAs(int fieldId, List<String> names) {
        return new TableField(name, type, children, fieldId, names, fallback, reading);
    }

    public TableField withFallback(String sql) {
        return reading == Reading.REFUSED ? this : new TableField(name, type, children, id, storedNames, sql, reading);
    }

    public Column column() {
        return new Column(name, type);
    }

    /** Returns the columns with their types as the engine spells them. */
    public static List<Column> columns(List<TableField> fields, Workspace workspace) throws SQLException {
        List<Column> columns = fields.stream().map(TableField::column).toList();
        return fields.stream().allMatch(field -> field.children.isEmpty())
                ? columns
                : workspace.describe(Sql.empty(columns));
    }
}

package io.akkord.jdbc;

import io.akkord.table.schema.Column;
import java.lang.reflect.Method;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The names and types of a result's columns. */
final class JdbcResultSetMetaData extends JdbcObject<ResultSetMetaData> {
    /** Some tools pad each cell to the display size. */
    private static final int WIDTH_WITHOUT_LIMIT = 80;

    /** A sign, a point and an exponent. */
    private static final int WIDTH_BESIDE_DIGITS = 7;

    private final List<Column> columns;
    private final List<JdbcType> types;

    JdbcResultSetMetaData(List<Column> columns) {
        super(ResultSetMetaData.class);
        this.columns = columns;
        this.types = columns.stream().map(column -> JdbcType.of(column.type())).toList();
    }

    public int getColumnCount() {
        return columns.size();
    }

    @Override
    @Nullable
    Object otherwise(Method method, Object[] arguments) throws SQLException {
        int index = indexOf("column", (Integer) arguments[0], columns.size());
        JdbcType type = types.get(index);
        return switch (method.getName()) {
            case "getColumnName", "getColumnLabel" -> columns.get(index).name();
            case "getColumnType" -> type.code();
            case "getColumnTypeName" -> type.name();
            case "getColumnClassName" -> type.javaClass().getName();
            case "getPrecision" -> type.precision();
            case "getScale" -> type.scale();
            case "getColumnDisplaySize" ->
                type.precision() == 0 || type.precision() > WIDTH_WITHOUT_LIMIT
                        ? WIDTH_WITHOUT_LIMIT
                        : type.precision() + WIDTH_BESIDE_DIGITS;
            case "isSigned" -> type.isSigned();
            case "isCaseSensitive" -> type.isText();
            case "isNullable" -> ResultSetMetaData.columnNullable;
            case "getTableName", "getSchemaName", "getCatalogName" -> "";
            case "isSearchable", "isReadOnly" -> true;
            case "isAutoIncrement", "isCurrency", "isWritable", "isDefinitelyWritable" -> false;
            default -> super.otherwise(method, arguments);
        };
    }
}

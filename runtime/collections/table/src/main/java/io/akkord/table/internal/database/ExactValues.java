package io.akkord.table.internal.database;

import io.akkord.api.internal.UnicodeText;
import io.akkord.database.Dialect;
import io.akkord.formats.json.JsonText;
import io.akkord.table.internal.jdbc.ScalarType.Kind;
import io.akkord.table.internal.jdbc.TargetColumn;
import io.akkord.table.schema.Interval;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.Types;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Converts the values of a table for one column of a database, and refuses those that the database would round or cut without an
 * error. The database itself refuses a number that is out of range, and parses the texts of its other types.
 */
final class ExactValues {
    private final TargetColumn column;
    private final boolean isPostgres;
    private final String type;
    private final Kind kind;
    private final ExactTimes times;

    /** @param isUtc see {@link ExactTimes} */
    ExactValues(TargetColumn column, ZoneId zone, boolean isUtc) {
        this.column = column;
        this.isPostgres = column.dialect() == Dialect.POSTGRESQL;
        this.type = column.scalar().isField() ? "" : column.scalar().name();
        this.kind = column.kind();
        this.times = new ExactTimes(column, type, zone, isUtc);
    }

    /** Returns a value that {@link TargetColumn#parameter} accepts. */
    @Nullable
    Object of(@Nullable Object value) throws SQLException {
        if (value == null) {
            return null;
        } else if (column.type() == Types.ARRAY && value instanceof List<?> list) {
            List<@Nullable Object> elements = new ArrayList<>();
            for (Object element : list) {
                elements.add(of(element));
            }
            return elements;
        } else if (column.type() == Types.ARRAY && value instanceof String text && text.startsWith("{")) {
            // This is how arrays are read.
            column.requireExact(text);
            return text;
        }
        try {
            return scalar(value);
        } catch (NumberFormatException | ArithmeticException | DateTimeException unfit) {
            return refuse(value);
        }
    }

    private Object scalar(Object value) throws SQLException {
        return switch (kind) {
            case WHOLE ->
                value instanceof Integer || value instanceof Long
                        ? value.toString()
                        : exactNumber(value).toBigIntegerExact().toString();
            case MONEY -> withScale(exactNumber(value), 2);
            case DECIMAL -> isInfinite(value) ? infinite(value) : decimal(exactNumber(value));
            case FLOAT, DOUBLE -> isInfinite(value) ? infinite(value) : floating(value);
            case BOOLEAN -> truth(value);
            case DATE, TIME, TIMESTAMP, INTERVAL -> times.of(value);
            case TEXT -> exactText(value);
            case BYTES ->
                value instanceof byte[]
                                || (value instanceof UUID && column.scalar().precision() == 16)
                        ? value
                        : text(value).getBytes(StandardCharsets.UTF_8);
            case OTHER -> other(value);
        };
    }

    private BigDecimal decimal(BigDecimal number) {
        return column.scalar().precision() == 0
                ? number
                : withScale(number, column.scalar().scale());
    }

    /** MariaDB warns of surplus zeros too. */
    private static BigDecimal withScale(BigDecimal number, int scale) {
        return number.scale() > scale ? number.setScale(scale) : number;
    }

    /** A floating-point number counts as the decimal that is printed for it. */
    private BigDecimal exactNumber(Object value) throws SQLException {
        BigDecimal number = switch (value) {
            case Boolean truth -> truth ? BigDecimal.ONE : BigDecimal.ZERO;
            case BigDecimal decimal -> decimal;
            default -> new BigDecimal(value.toString().strip());
        };
        column.requireExactElements(value);
        return number;
    }

    private Object floating(Object value) throws SQLException {
        if (value instanceof Double && kind == Kind.DOUBLE) {
            column.requireExactElements(value);
            return value;
        }
        BigDecimal number = exactNumber(value);
        return kind == Kind.FLOAT ? number.floatValue() : number.doubleValue();
    }

    private static boolean isInfinite(Object value) {
        return (value instanceof Double || value instanceof Float) && !Double.isFinite(((Number) value).doubleValue());
    }

    private Object infinite(Object value) throws SQLException {
        return isPostgres ? value.toString() : refuse(value);
    }

    /** The Boolean type of MariaDB is a small integer. */
    private Object truth(Object value) throws SQLException {
        if (value instanceof String text && text.matches("(?i)true|false")) {
            return Boolean.valueOf(text);
        }
        return value instanceof Boolean || (isPostgres && value instanceof String)
                ? value
                : exactNumber(value).toBigIntegerExact().toString();
    }

    private String exactText(Object value) throws SQLException {
        String text = text(value);
        column.requireExactElements(text);
        return text;
    }

    /** MariaDB would store the digits of a text in a BIT column, but the value of a number. */
    private Object other(Object value) throws SQLException {
        if (type.equals("bit") && (value instanceof Boolean || (!isPostgres && value instanceof Number))) {
            return isPostgres ? exactNumber(value).toString() : withScale(exactNumber(value), 0);
        } else if (type.equals("bit") && !isPostgres && !(value instanceof byte[])) {
            return refuse(value);
        }
        boolean isForDriver = value instanceof byte[] ? !isPostgres : value instanceof Map && type.contains("hstore");
        return isForDriver
                ? value
                : type.startsWith("json") && !(value instanceof String) ? json(value) : exactText(value);
    }

    private String text(Object value) throws SQLException {
        if (value instanceof byte[]) {
            return refuse("a BLOB");
        } else if (value instanceof List || value instanceof Map) {
            return json(value);
        }
        return value instanceof BigDecimal decimal ? decimal.toPlainString() : value.toString();
    }

    private static String json(Object value) {
        return new String(JsonText.of(value instanceof Interval ? value.toString() : value), StandardCharsets.UTF_8);
    }

    private String refuse(Object value) throws SQLException {
        throw new SQLDataException("the column " + column.name() + " of type " + column.typeName() + " cannot hold "
                + UnicodeText.truncate(value.toString(), 80) + "; cast the value in the query, or change the type of"
                + " the column");
    }
}

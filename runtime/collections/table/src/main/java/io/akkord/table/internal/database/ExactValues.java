package io.akkord.table.internal.database;

import io.akkord.api.internal.UnicodeText;
import io.akkord.formats.json.JsonText;
import io.akkord.table.internal.jdbc.Dialect;
import io.akkord.table.internal.jdbc.TargetColumn;
import io.akkord.table.schema.Interval;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.charset.StandardCharsets;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.Types;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Converts the values of a table for one column of a database, and refuses those that the database would round or cut without an
 * error. The database itself refuses a number that is out of range, and parses the texts of its other types.
 */
final class ExactValues {
    /** MariaDB reports this scale for a FLOAT or DOUBLE that declares none. */
    private static final int NO_SCALE = 31;

    private enum Kind {
        WHOLE("(tiny|small|medium|big)?(int|serial)[248]?|integer|year"),
        DECIMAL("numeric|decimal"),
        MONEY("money"),
        FLOAT("float4?"),
        DOUBLE("float8|double"),
        BOOLEAN("bool(ean)?"),
        TIME("date|time(tz)?|datetime|timestamp(tz)?|interval"),
        TEXT("(bp|var)?char|(tiny|medium|long)?text"),
        BYTES("bytea|(var)?binary|(tiny|medium|long)?blob"),
        OTHER(".*");

        private final String names;

        Kind(String names) {
            this.names = names;
        }
    }

    private final TargetColumn column;
    private final boolean isPostgres;
    private final String type;
    private final Kind kind;
    private final ExactTimes times;

    /** @param isUtc see {@link ExactTimes} */
    ExactValues(TargetColumn column, ZoneId zone, boolean isUtc) {
        this.column = column;
        this.isPostgres = column.dialect() == Dialect.POSTGRESQL;
        // PostgreSQL names an array after its elements, with a leading underscore.
        String name = column.typeName().toLowerCase(Locale.ROOT).replaceAll("^_| unsigned$", "");
        this.type = name;
        this.kind = Stream.of(Kind.values())
                .filter(each -> name.matches(each.names))
                .findFirst()
                .orElse(Kind.OTHER);
        this.times = new ExactTimes(column, name, zone, isUtc);
    }

    /** Returns a value that {@link TargetColumn#bind} accepts. */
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
            // This is how arrays are read. The database parses the text, and would round to a declared scale.
            return hasModifier() ? refuse(value) : value;
        }
        try {
            return scalar(value);
        } catch (NumberFormatException | DateTimeException unfit) {
            return refuse(value);
        }
    }

    private boolean hasModifier() {
        return kind == Kind.DECIMAL
                ? column.precision() > 0
                : kind == Kind.TIME && column.scale() < 6 && !type.equals("date");
    }

    private Object scalar(Object value) throws SQLException {
        return switch (kind) {
            case WHOLE -> withScale(value, 0).toBigIntegerExact().toString();
            case MONEY -> withScale(value, 2);
            case DECIMAL ->
                isInfinite(value)
                        ? infinite(value)
                        : column.precision() == 0 ? number(value) : withScale(value, scale());
            case FLOAT, DOUBLE -> isInfinite(value) ? infinite(value) : floating(value);
            case BOOLEAN -> truth(value);
            case TIME -> times.of(value);
            case TEXT -> withinLength(text(value));
            case BYTES ->
                value instanceof byte[] || (value instanceof UUID && column.precision() == 16)
                        ? value
                        : text(value).getBytes(StandardCharsets.UTF_8);
            case OTHER -> other(value);
        };
    }

    /** PostgreSQL's driver reports a negative scale as the unsigned number of eleven bits that the server stores. */
    private int scale() {
        return column.scale() > 1000 ? column.scale() - 2048 : column.scale();
    }

    private BigDecimal withScale(Object value, int scale) throws SQLException {
        BigDecimal number = number(value);
        if (number.scale() > scale
                && number.signum() != 0
                && number.stripTrailingZeros().scale() > scale) {
            throw column.rounded(value);
        }
        return number.scale() > scale ? number.setScale(scale) : number;
    }

    /** A floating-point number counts as the decimal that is printed for it. */
    private static BigDecimal number(Object value) {
        if (value instanceof Boolean truth) {
            return truth ? BigDecimal.ONE : BigDecimal.ZERO;
        }
        return value instanceof BigDecimal decimal
                ? decimal
                : new BigDecimal(value.toString().strip());
    }

    /** A number fits if the column gives the same digits back. */
    private Object floating(Object value) throws SQLException {
        boolean hasScale = !isPostgres && column.scale() < NO_SCALE;
        if (value instanceof Double && kind == Kind.DOUBLE && !hasScale) {
            return value;
        }
        BigDecimal number = (hasScale ? withScale(value, column.scale()) : number(value)).stripTrailingZeros();
        double stored = kind == Kind.FLOAT ? number.floatValue() : number.doubleValue();
        // The last zeros of an integer count as digits, and those of a printed floating-point number do not.
        boolean isPrinted = value instanceof Double || value instanceof Float || value instanceof String;
        MathContext digits = new MathContext(number.precision() - (isPrinted ? 0 : Math.min(0, number.scale())));
        if (Double.isInfinite(stored) || new BigDecimal(stored).round(digits).compareTo(number) != 0) {
            throw column.rounded(value);
        }
        return stored;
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
                : withScale(value, 0).toPlainString();
    }

    /** Both databases drop the spaces that exceed the length. */
    private String withinLength(String text) throws SQLException {
        boolean isLimited = type.equals("varchar") && column.precision() > 0;
        if (isLimited && text.codePointCount(0, text.length()) > column.precision()) {
            throw new SQLDataException("the column " + column.name() + " holds " + column.precision()
                    + " characters, which is too few for '" + UnicodeText.truncate(text, 80)
                    + "'; shorten the value, or change the type of the column");
        }
        return text;
    }

    /** MariaDB would store the digits of a text in a BIT column, but the value of a number. */
    private Object other(Object value) throws SQLException {
        if (type.equals("bit") && (value instanceof Boolean || (!isPostgres && value instanceof Number))) {
            return isPostgres ? number(value).toString() : withScale(value, 0);
        } else if (type.equals("bit") && !isPostgres && !(value instanceof byte[])) {
            return refuse(value);
        }
        boolean isForDriver = value instanceof byte[] ? !isPostgres : value instanceof Map && type.contains("hstore");
        return isForDriver ? value : type.startsWith("json") && !(value instanceof String) ? json(value) : text(value);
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

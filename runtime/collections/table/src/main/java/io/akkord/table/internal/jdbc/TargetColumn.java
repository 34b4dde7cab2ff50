package io.akkord.table.internal.jdbc;

import io.akkord.formats.json.JsonText;
import java.lang.reflect.Array;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSetMetaData;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoField;
import java.time.temporal.Temporal;
import java.time.temporal.TemporalAmount;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A column of a table that is written, which converts values to its type.
 *
 * @param type is a constant of {@link Types}
 * @param hidesInstants see {@link Dialect#hidesInstants}
 */
public record TargetColumn(
        Dialect dialect,
        String name,
        int type,
        String typeName,
        int precision,
        int scale,
        boolean isGenerated,
        boolean hidesInstants) {

    /** The type of SQL Server's driver for a timestamp with an offset. */
    private static final int DATETIMEOFFSET = -155;

    private static final Set<Integer> WHOLE = Set.of(Types.TINYINT, Types.SMALLINT, Types.INTEGER, Types.BIGINT);
    private static final Set<Integer> BINARY = Set.of(Types.BINARY, Types.VARBINARY);

    public static List<TargetColumn> allOf(Connection connection, String table) throws SQLException {
        Dialect dialect = Dialect.of(connection);
        return Statements.query(connection, "SELECT * FROM " + table + " WHERE 1 = 0", 0, none -> {
            ResultSetMetaData all = none.getMetaData();
            List<TargetColumn> columns = new ArrayList<>();
            for (int i = 1; i <= all.getColumnCount(); i++) {
                columns.add(new TargetColumn(
                        dialect,
                        all.getColumnName(i),
                        all.getColumnType(i),
                        all.getColumnTypeName(i),
                        all.getPrecision(i),
                        all.getScale(i),
                        all.isAutoIncrement(i),
                        dialect.hidesInstants(all, i)));
            }
            return columns;
        });
    }

    /** Returns what an optional holds, the name of a constant, an instant as a time in UTC, or else the value itself. */
    public static @Nullable Object plain(@Nullable Object value) {
        if (value instanceof Optional<?> optional) {
            return plain(optional.orElse(null));
        } else if (value instanceof OptionalInt optional) {
            return optional.isPresent() ? optional.getAsInt() : null;
        } else if (value instanceof OptionalLong optional) {
            return optional.isPresent() ? optional.getAsLong() : null;
        } else if (value instanceof OptionalDouble optional) {
            return optional.isPresent() ? optional.getAsDouble() : null;
        } else if (value instanceof Instant time) {
            return time.atOffset(ZoneOffset.UTC);
        } else if (value instanceof ZonedDateTime time) {
            return time.toOffsetDateTime();
        }
        return value instanceof Enum<?> constant ? constant.name() : value;
    }

    /** @param value is {@link #plain} */
    public void bind(PreparedStatement statement, int index, @Nullable Object value) throws SQLException {
        Object converted = value == null ? null : convert(value);
        if (dialect == Dialect.POSTGRESQL && (converted == null || converted instanceof String)) {
            // The server parses a parameter without a type as it parses a literal for this column.
            statement.setObject(index, converted, Types.OTHER);
        } else if (converted == null) {
            statement.setNull(index, type);
        } else {
            statement.setObject(index, converted);
        }
    }

    /** Keys that the column would round could become equal, so that one row would replace another. */
    public void requireExactKey(Object value) throws SQLException {
        boolean isRounded = false;
        if (value instanceof OffsetDateTime || value instanceof LocalDateTime) {
            long nanos = ((Temporal) value).getLong(ChronoField.NANO_OF_DAY);
            isRounded = type == Types.TIMESTAMP && scale < 6 && nanos % (long) Math.pow(10, 9 - scale) != 0;
            isRounded |= type == Types.DATE && nanos != 0;
        } else if (value instanceof BigDecimal number && (type == Types.NUMERIC || type == Types.DECIMAL)) {
            isRounded = scale > 0 && number.stripTrailingZeros().scale() > scale;
        }
        if (isRounded && dialect != Dialect.SQLITE) {
            throw rounded(value);
        }
    }

    private Object convert(Object value) throws SQLException {
        boolean isPostgres = dialect == Dialect.POSTGRESQL;
        if (value instanceof String || value instanceof byte[]) {
            return value;
        } else if (type == Types.ARRAY && isSequence(value)) {
            return isPostgres ? arrayLiteral(value) : elements(value).toArray();
        } else if (isSequence(value) || isObject(value) || (isPostgres && typeName.startsWith("json"))) {
            return json(value);
        } else if (dialect == Dialect.SQLITE) {
            // Its columns take values of any type as they are.
            return value;
        } else if (value instanceof Number number && WHOLE.contains(type) && number.doubleValue() % 1 != 0) {
            throw rounded(value);
        } else if (value instanceof OffsetDateTime time && !isPostgres && takesLocalTimes()) {
            return time.withOffsetSameInstant(ZoneOffset.UTC).toLocalDateTime();
        } else if (value instanceof LocalDateTime time && (isPostgres ? takesLocalTimes() : hasZone(type, typeName))) {
            // PostgreSQL's driver would move a time that the zone of this JVM skips. The session is in UTC.
            return time.atOffset(ZoneOffset.UTC);
        } else if (value instanceof UUID id) {
            return BINARY.contains(type) ? HexFormat.of().parseHex(id.toString().replace("-", "")) : id.toString();
        }
        return isPostgres && value instanceof TemporalAmount ? text(value) : value;
    }

    private boolean takesLocalTimes() {
        return dialect == Dialect.MYSQL || type == Types.TIMESTAMP || type == Types.DATE;
    }

    public static boolean hasZone(int type, String typeName) {
        return type == Types.TIMESTAMP_WITH_TIMEZONE || type == DATETIMEOFFSET || "timestamptz".equals(typeName);
    }

    public SQLException rounded(Object value) {
        return new SQLDataException("the column " + name + " of type " + typeName + " would round " + value
                + "; round the value before it is written, or change the type of the column");
    }

    private static boolean isSequence(Object value) {
        return value instanceof Collection || (value.getClass().isArray() && !(value instanceof byte[]));
    }

    /** The driver itself writes a map into an hstore. */
    private boolean isObject(Object value) {
        return value instanceof Record || (value instanceof Map && !typeName.contains("hstore"));
    }

    private static Stream<@Nullable Object> elements(Object sequence) {
        Object array = sequence instanceof Collection<?> all ? all.toArray() : sequence;
        return IntStream.range(0, Array.getLength(array)).<@Nullable Object>mapToObj(i -> plain(Array.get(array, i)));
    }

    private String arrayLiteral(@Nullable Object value) {
        if (value == null) {
            return "NULL";
        }
        return isSequence(value)
                ? elements(value).map(this::arrayLiteral).collect(Collectors.joining(",", "{", "}"))
                : '"' + text(value).replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }

    private String text(Object value) {
        if (value instanceof OffsetDateTime time) {
            return time.toInstant().toString();
        } else if (value instanceof byte[] bytes) {
            return "\\x" + HexFormat.of().formatHex(bytes);
        }
        return isObject(value) ? json(value) : value.toString();
    }

    private static String json(Object value) {
        return new String(JsonText.of(value), StandardCharsets.UTF_8);
    }
}

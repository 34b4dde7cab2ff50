package io.akkord.table.internal.jdbc;

import io.akkord.api.internal.UnicodeText;
import io.akkord.database.Dialect;
import io.akkord.database.Statements;
import io.akkord.formats.json.JsonText;
import io.akkord.table.internal.jdbc.ScalarType.Kind;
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
import java.time.LocalDate;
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
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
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
 * @param scalars are the types of the values in it, of which only a composite type has several
 * @param hidesInstants see {@link Dialect#hidesInstants}
 */
public record TargetColumn(
        Dialect dialect,
        String name,
        int type,
        String typeName,
        List<ScalarType> scalars,
        boolean isGenerated,
        boolean hidesInstants) {

    /** The type of SQL Server's driver for a timestamp with an offset. */
    static final int DATETIMEOFFSET = -155;

    private static final Set<Kind> EXACT = Set.of(Kind.WHOLE, Kind.DECIMAL, Kind.MONEY);
    private static final Set<Integer> BINARY = Set.of(Types.BINARY, Types.VARBINARY);

    public static List<TargetColumn> allOf(Connection connection, String table) throws SQLException {
        Dialect dialect = Dialect.of(connection);
        List<TargetColumn> reported =
                Statements.query(connection, "SELECT * FROM " + table + " WHERE 1 = 0", 0, none -> {
                    ResultSetMetaData all = none.getMetaData();
                    List<TargetColumn> columns = new ArrayList<>();
                    for (int i = 1; i <= all.getColumnCount(); i++) {
                        columns.add(new TargetColumn(
                                dialect,
                                all.getColumnName(i),
                                all.getColumnType(i),
                                all.getColumnTypeName(i),
                                List.of(ScalarType.of(
                                        dialect,
                                        all.getColumnType(i),
                                        all.getColumnTypeName(i),
                                        all.getPrecision(i),
                                        all.getScale(i))),
                                all.isAutoIncrement(i),
                                dialect.hidesInstants(all, i)));
                    }
                    return columns;
                });
        if (reported.stream().noneMatch(TargetColumn::hidesTypes)) {
            return reported;
        }
        Map<String, List<ScalarType>> declared = ScalarType.inPostgres(connection, table);
        return reported.stream()
                .map(column ->
                        column.hidesTypes() ? column.with(declared.getOrDefault(column.name, column.scalars)) : column)
                .toList();
    }

    private boolean hidesTypes() {
        return dialect == Dialect.POSTGRESQL && ScalarType.isHidden(type, typeName);
    }

    private TargetColumn with(List<ScalarType> declared) {
        return new TargetColumn(dialect, name, type, typeName, List.copyOf(declared), isGenerated, hidesInstants);
    }

    /** Returns the type of the column or of its elements, or that of a field if they are composite. */
    public ScalarType scalar() {
        return scalars.getFirst();
    }

    /** Returns the kind of the column or of its elements. */
    public Kind kind() {
        return scalar().isField() ? Kind.OTHER : scalar().kind();
    }

    public boolean roundsLike(TargetColumn other) {
        return type == other.type
                && scalars.size() == other.scalars.size()
                && IntStream.range(0, scalars.size())
                        .allMatch(i -> scalars.get(i).hasLimitsOf(other.scalars.get(i)));
    }

    /** Returns what an optional holds, the name of a constant, an instant as a time in UTC, or else the value itself. */
    public static @Nullable Object plain(@Nullable Object value) {
        return switch (value) {
            case Optional<?> optional -> plain(optional.orElse(null));
            case OptionalInt optional -> optional.isPresent() ? optional.getAsInt() : null;
            case OptionalLong optional -> optional.isPresent() ? optional.getAsLong() : null;
            case OptionalDouble optional -> optional.isPresent() ? optional.getAsDouble() : null;
            case Instant time -> time.atOffset(ZoneOffset.UTC);
            case ZonedDateTime time -> time.toOffsetDateTime();
            case null, default -> value instanceof Enum<?> constant ? constant.name() : value;
        };
    }

    /** Converts a {@link #plain} value for {@link #bind}. */
    public @Nullable Object parameter(@Nullable Object value) {
        return value == null ? null : convert(value);
    }

    public void bind(PreparedStatement statement, int index, @Nullable Object parameter) throws SQLException {
        if (dialect == Dialect.POSTGRESQL && (parameter == null || parameter instanceof String)) {
            // The server parses a parameter without a type as it parses a literal for this column.
            statement.setObject(index, parameter, Types.OTHER);
        } else if (parameter == null) {
            statement.setNull(index, type);
        } else {
            statement.setObject(index, parameter);
        }
    }

    /** Returns the text that PostgreSQL parses as this value. */
    public String literal(Object value) {
        return value instanceof String text ? text : isSequence(value) ? arrayLiteral(value) : text(value);
    }

    /** Refuses a {@link #plain} value that the database would round or cut without an error. */
    public void requireExact(@Nullable Object value) throws SQLException {
        if (type == Types.ARRAY && value instanceof String literal) {
            requireExactLiteral(literal);
        } else if (value != null) {
            requireExactElements(value);
        }
    }

    /** Like {@link #requireExact}, but a text is one element of an array. */
    public void requireExactElements(Object value) throws SQLException {
        if (type == Types.ARRAY && isSequence(value)) {
            for (Object element : elements(value).filter(Objects::nonNull).toList()) {
                requireExactElements(element);
            }
        } else if (scalar().isField()) {
            requireExactLiteral(value.toString());
        } else if (!new Rounding(scalar()).keeps(value)) {
            throw rounded(value);
        }
    }

    /** It is not known to which field a part of the text belongs, so each must fit all fields of its kind. */
    private void requireExactLiteral(String literal) throws SQLException {
        boolean hasTimes = scalars.stream().anyMatch(each -> each.kind() == Kind.TIME || each.kind() == Kind.TIMESTAMP);
        for (ScalarType each : scalars) {
            if (!(hasTimes && each.kind() == Kind.DATE) && !new Rounding(each).keepsAllIn(literal)) {
                throw rounded(literal);
            }
        }
    }

    private Object convert(Object value) {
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
        } else if ((value instanceof Double || value instanceof Float)
                && Double.isFinite(((Number) value).doubleValue())
                && EXACT.contains(kind())) {
            // PostgreSQL would cast it with only 15 digits.
            return new BigDecimal(value.toString());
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

    private SQLException rounded(Object value) {
        return new SQLDataException("the column " + name + " of type " + typeName + " would round or cut "
                + UnicodeText.truncate(value.toString(), 80)
                + "; round or shorten the value before it is written, or change the type of the column");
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
        return switch (value) {
            case OffsetDateTime time -> withEra(time.withOffsetSameInstant(ZoneOffset.UTC));
            case LocalDateTime _, LocalDate _ -> withEra((Temporal) value);
            case byte[] bytes -> "\\x" + HexFormat.of().formatHex(bytes);
            default -> isObject(value) ? json(value) : value.toString();
        };
    }

    /** PostgreSQL knows neither a sign before a year nor the year zero. */
    private static String withEra(Temporal time) {
        String iso = time.toString();
        int year = time.get(ChronoField.YEAR);
        return year >= 1 && year <= 9999
                ? iso
                : String.format(Locale.ROOT, "%04d", time.get(ChronoField.YEAR_OF_ERA))
                        + iso.substring(iso.indexOf('-', 1))
                        + (year < 1 ? " BC" : "");
    }

    private static String json(Object value) {
        return new String(JsonText.of(value), StandardCharsets.UTF_8);
    }
}

package io.akkord.jdbc;

import io.akkord.table.internal.value.SqlType;
import io.akkord.table.schema.Interval;
import java.math.BigDecimal;
import java.sql.Array;
import java.sql.Date;
import java.sql.Time;
import java.sql.Timestamp;
import java.sql.Types;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * How JDBC describes a type of the engine.
 *
 * @param code of {@link Types}
 * @param javaClass what {@code getObject} returns
 */
record JdbcType(String name, int code, Class<?> javaClass, int precision, int scale) {
    /** The usual type of each code comes first. */
    static final List<JdbcType> ALL = List.of(
            new JdbcType("BOOLEAN", Types.BOOLEAN, Boolean.class, 1, 0),
            new JdbcType("TINYINT", Types.TINYINT, Byte.class, 3, 0),
            new JdbcType("SMALLINT", Types.SMALLINT, Short.class, 5, 0),
            new JdbcType("INTEGER", Types.INTEGER, Integer.class, 10, 0),
            new JdbcType("BIGINT", Types.BIGINT, Long.class, 19, 0),
            new JdbcType("UTINYINT", Types.SMALLINT, Short.class, 3, 0),
            new JdbcType("USMALLINT", Types.INTEGER, Integer.class, 5, 0),
            new JdbcType("UINTEGER", Types.BIGINT, Long.class, 10, 0),
            new JdbcType("DECIMAL", Types.DECIMAL, BigDecimal.class, 38, 38),
            new JdbcType("UBIGINT", Types.NUMERIC, BigDecimal.class, 20, 0),
            new JdbcType("HUGEINT", Types.NUMERIC, BigDecimal.class, 39, 0),
            new JdbcType("UHUGEINT", Types.NUMERIC, BigDecimal.class, 39, 0),
            new JdbcType("BIGNUM", Types.NUMERIC, BigDecimal.class, 0, 0),
            new JdbcType("FLOAT", Types.REAL, Float.class, 9, 0),
            new JdbcType("DOUBLE", Types.DOUBLE, Double.class, 17, 0),
            new JdbcType("VARCHAR", Types.VARCHAR, String.class, Integer.MAX_VALUE, 0),
            new JdbcType("BLOB", Types.VARBINARY, byte[].class, Integer.MAX_VALUE, 0),
            new JdbcType("DATE", Types.DATE, Date.class, 10, 0),
            new JdbcType("TIME", Types.TIME, Time.class, 15, 6),
            new JdbcType("TIME_NS", Types.TIME, Time.class, 18, 9),
            new JdbcType("TIME WITH TIME ZONE", Types.TIME_WITH_TIMEZONE, OffsetTime.class, 21, 6),
            new JdbcType("TIMESTAMP", Types.TIMESTAMP, Timestamp.class, 26, 6),
            new JdbcType("TIMESTAMP_S", Types.TIMESTAMP, Timestamp.class, 19, 0),
            new JdbcType("TIMESTAMP_MS", Types.TIMESTAMP, Timestamp.class, 23, 3),
            new JdbcType("TIMESTAMP_NS", Types.TIMESTAMP, Timestamp.class, 29, 9),
            new JdbcType("TIMESTAMP WITH TIME ZONE", Types.TIMESTAMP_WITH_TIMEZONE, OffsetDateTime.class, 32, 6),
            new JdbcType("TIMESTAMPTZ_NS", Types.TIMESTAMP_WITH_TIMEZONE, OffsetDateTime.class, 35, 9),
            new JdbcType("UUID", Types.OTHER, UUID.class, 36, 0),
            new JdbcType("INTERVAL", Types.OTHER, Interval.class, 0, 0));

    private static final Map<String, JdbcType> BY_NAME =
            ALL.stream().collect(Collectors.toMap(JdbcType::name, type -> type));
    private static final Pattern DECIMAL = Pattern.compile("DECIMAL\\((\\d+), ?(\\d+)\\)");

    /** Other scalar types, such as JSON and enums, are fetched as texts. */
    static JdbcType of(String name) {
        JdbcType plain = BY_NAME.get(name);
        if (plain != null) {
            return plain;
        }
        Matcher decimal = DECIMAL.matcher(name);
        if (decimal.matches()) {
            return new JdbcType(
                    "DECIMAL",
                    Types.DECIMAL,
                    BigDecimal.class,
                    Integer.parseInt(decimal.group(1)),
                    Integer.parseInt(decimal.group(2)));
        }
        return switch (SqlType.parse(name).kind()) {
            case SCALAR -> new JdbcType(name, Types.VARCHAR, String.class, Integer.MAX_VALUE, 0);
            case LIST -> new JdbcType(name, Types.ARRAY, Array.class, 0, 0);
            case TUPLE -> new JdbcType(name, Types.OTHER, List.class, 0, 0);
            case MAP, STRUCT -> new JdbcType(name, Types.OTHER, Map.class, 0, 0);
        };
    }

    boolean isNumber() {
        return Number.class.isAssignableFrom(javaClass);
    }

    boolean isSigned() {
        return isNumber() && !name.startsWith("U");
    }

    boolean isText() {
        return code == Types.VARCHAR;
    }
}

package io.akkord.table.internal.function;

import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.value.FromEngine;
import io.akkord.table.internal.value.SqlType;
import io.akkord.table.internal.value.ToEngine;
import io.akkord.table.schema.TableException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.stream.Stream;
import org.duckdb.DuckDBColumnType;
import org.duckdb.DuckDBReadableVector;
import org.duckdb.DuckDBWritableVector;

/** How arguments and results of a Java type stand in the engine's vectors. Results that are no plain numbers pass as text. */
enum VectorType {
    BOOLEAN(Boolean.class, DuckDBColumnType.BOOLEAN),
    INTEGER(Integer.class, DuckDBColumnType.INTEGER),
    LONG(Long.class, DuckDBColumnType.BIGINT),
    DOUBLE(Double.class, DuckDBColumnType.DOUBLE),
    STRING(String.class, DuckDBColumnType.VARCHAR),
    ENUM(Enum.class, DuckDBColumnType.VARCHAR),
    BIG_INTEGER(BigInteger.class, DuckDBColumnType.HUGEINT),
    /** As text, since any one scale would round some arguments. */
    DECIMAL(BigDecimal.class, DuckDBColumnType.VARCHAR),
    DATE(LocalDate.class, DuckDBColumnType.DATE),
    /** As text, since the engine would round nanoseconds. */
    DATE_TIME(LocalDateTime.class, DuckDBColumnType.VARCHAR),
    INSTANT(Instant.class, DuckDBColumnType.TIMESTAMP_WITH_TIME_ZONE),
    BYTES(byte[].class, DuckDBColumnType.VARCHAR),
    /** A list, a map or a struct, as the name of its type, the character U+0001 and its text. */
    NESTED(Void.class, DuckDBColumnType.VARCHAR);

    private final Class<?> java;
    private final DuckDBColumnType engine;

    VectorType(Class<?> java, DuckDBColumnType engine) {
        this.java = java;
        this.engine = engine;
    }

    static VectorType ofParameter(Class<?> type) {
        if (type.isRecord() || (type.isArray() && type != byte[].class) || Signature.isContainer(type)) {
            return NESTED;
        }
        return Stream.of(values())
                .filter(each -> each.java.isAssignableFrom(type))
                .findFirst()
                .orElseThrow(() -> new TableException("a function cannot accept a " + type.getSimpleName()
                        + "; use one of " + Sql.list(EnumSet.range(BOOLEAN, BYTES), each -> each.java.getSimpleName())
                        + ", List, Map, Row, an array or a record"));
    }

    static VectorType ofResult(Class<?> type) {
        return Stream.of(BOOLEAN, INTEGER, LONG, DOUBLE)
                .filter(each -> each.java == type)
                .findFirst()
                .orElse(STRING);
    }

    DuckDBColumnType engine() {
        return engine;
    }

    /** All other arguments are left to the engine, which widens and refuses to narrow. */
    String argument(String expression) {
        return switch (this) {
            case DECIMAL -> Sql.cast(expression, "VARCHAR");
            case DATE_TIME -> Sql.cast("coalesce(" + expression + ", NULL::TIMESTAMP)", "VARCHAR");
            case BYTES -> "hex(coalesce(" + expression + ", NULL::BLOB))";
            case NESTED -> "typeof(" + expression + ") || chr(1) || " + Sql.cast(expression, "VARCHAR");
            default -> expression;
        };
    }

    Object read(DuckDBReadableVector vector, long row) {
        return switch (this) {
            case BOOLEAN -> vector.getBoolean(row);
            case INTEGER -> vector.getInt(row);
            case LONG -> vector.getLong(row);
            case DOUBLE -> vector.getDouble(row);
            case STRING, ENUM, NESTED -> vector.getString(row);
            case BYTES -> HexFormat.of().parseHex(vector.getString(row));
            case BIG_INTEGER -> vector.getHugeInt(row);
            case DECIMAL -> new BigDecimal(vector.getString(row));
            case DATE -> vector.getLocalDate(row);
            case DATE_TIME -> dateTime(vector.getString(row));
            case INSTANT -> vector.getOffsetDateTime(row).toInstant();
        };
    }

    private static Object dateTime(String text) {
        if (text.contains("+")) {
            throw new TableException(text + " has a time zone, so it is not a LocalDateTime; use an Instant");
        }
        return FromEngine.parse(text, SqlType.scalar("TIMESTAMP"));
    }

    void write(DuckDBWritableVector vector, long row, Object value, SqlType type) {
        switch (this) {
            case BOOLEAN -> vector.setBoolean(row, (Boolean) value);
            case INTEGER -> vector.setInt(row, (Integer) value);
            case LONG -> vector.setLong(row, (Long) value);
            case DOUBLE -> vector.setDouble(row, (Double) value);
            default -> vector.setString(row, ToEngine.text(value, type));
        }
    }
}

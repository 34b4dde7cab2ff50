package io.akkord.jdbc;

import io.akkord.table.internal.value.Printable;
import io.akkord.table.internal.value.SqlType;
import io.akkord.table.internal.value.TimesOfTexts;
import io.akkord.table.internal.value.ToJava;
import io.akkord.table.schema.Column;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.Reader;
import java.io.StringReader;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.sql.Array;
import java.sql.Blob;
import java.sql.Clob;
import java.sql.Date;
import java.sql.SQLException;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.Temporal;
import java.util.ArrayList;
import java.util.Calendar;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.sql.rowset.serial.SerialBlob;
import javax.sql.rowset.serial.SerialClob;
import org.jspecify.annotations.Nullable;

/** Converts between the values of tables and those of JDBC. For one thread. */
final class JdbcValues {
    private static final DateTimeFormatter TIMESTAMP = new DateTimeFormatterBuilder()
            .append(DateTimeFormatter.ISO_LOCAL_DATE)
            .appendLiteral(' ')
            .append(DateTimeFormatter.ISO_LOCAL_TIME)
            .optionalStart()
            .appendOffset("+HH:MM:ss", "+00:00")
            .toFormatter(Locale.ROOT);
    private static final Set<Object> INFINITE =
            Set.of(Instant.MIN, Instant.MAX, LocalDate.MIN, LocalDate.MAX, LocalDateTime.MIN, LocalDateTime.MAX);

    private final ToJava exact = new ToJava();
    private final ZoneId zone;

    /** @param zone of the connection */
    JdbcValues(ZoneId zone) {
        this.zone = zone;
    }

    /** The zone in which JDBC's own date classes stand for local times. */
    static ZoneId zoneOf(@Nullable Object calendar) {
        return calendar instanceof Calendar given ? given.getTimeZone().toZoneId() : ZoneId.systemDefault();
    }

    @SuppressWarnings("JavaUtilDate") // JDBC's date classes extend it.
    static @Nullable Object parameter(@Nullable Object value, ZoneId local) throws SQLException {
        return switch (value) {
            case java.util.Date date -> {
                LocalDateTime time =
                        toLocal(date instanceof Timestamp fine ? fine : new Timestamp(date.getTime()), local);
                yield value instanceof Date ? time.toLocalDate() : value instanceof Time ? time.toLocalTime() : time;
            }
            case Array array -> {
                List<@Nullable Object> elements = new ArrayList<>();
                for (Object element : (Object[]) array.getArray()) {
                    elements.add(parameter(element, local));
                }
                yield elements;
            }
            case Blob blob -> blob.length() == 0 ? new byte[0] : blob.getBytes(1, Math.toIntExact(blob.length()));
            case Clob clob -> clob.length() == 0 ? "" : clob.getSubString(1, Math.toIntExact(clob.length()));
            case Reader _, InputStream _ ->
                throw JdbcObject.unsupported("streams as parameters, only setString and setBytes");
            case null, default -> value instanceof byte[] bytes ? bytes.clone() : value;
        };
    }

    /** In the JVM's zone the fields are kept, although the old and the new calendar disagree about early dates. */
    private static LocalDateTime toLocal(Timestamp time, ZoneId local) {
        return local.equals(ZoneId.systemDefault())
                ? time.toLocalDateTime()
                : LocalDateTime.ofInstant(time.toInstant(), local);
    }

    private static Timestamp fromLocal(LocalDateTime time, ZoneId local) {
        return local.equals(ZoneId.systemDefault())
                ? Timestamp.valueOf(time)
                : Timestamp.from(time.atZone(local).toInstant());
    }

    @Nullable
    Object convert(@Nullable Object value, Column column, Class<?> type, @Nullable Object calendar)
            throws SQLException {
        if (value == null) {
            return type.isPrimitive() ? convert(0, column, type, calendar) : null;
        } else if (type == String.class) {
            return text(value, column);
        } else if (value instanceof byte[] bytes && type == Blob.class) {
            return new SerialBlob(bytes);
        } else if (type == Clob.class) {
            return new SerialClob(text(value, column).toCharArray());
        } else if (value instanceof String text && (type == byte[].class || type == Blob.class)) {
            return convert(text.getBytes(StandardCharsets.UTF_8), column, type, calendar);
        } else if (value instanceof String text
                && (Temporal.class.isAssignableFrom(type) || java.util.Date.class.isAssignableFrom(type))) {
            return time(TimesOfTexts.parse(text), type, zoneOf(calendar));
        } else if (value instanceof List<?> list
                && (type == Object.class || type == Array.class)
                && column.type().endsWith("]")) {
            return new JdbcArray(SqlType.parse(column.type()).child(0).toString(), list).proxy;
        } else if (type == Reader.class) {
            return new StringReader(text(value, column));
        } else if (type == InputStream.class) {
            return new ByteArrayInputStream(
                    value instanceof byte[] bytes ? bytes : text(value).getBytes(StandardCharsets.UTF_8));
        } else if (value instanceof Temporal && !INFINITE.contains(value)) {
            return time(value, type == Object.class ? JdbcType.of(column.type()).javaClass() : type, zoneOf(calendar));
        } else if (type == Object.class) {
            return value instanceof BigInteger whole ? new BigDecimal(whole) : value;
        } else if (type == boolean.class || type == Boolean.class) {
            return number(value).doubleValue() != 0;
        } else if (type == double.class || type == Double.class) {
            return number(value).doubleValue();
        } else if (type == float.class || type == Float.class) {
            return number(value).floatValue();
        }
        return exact.convert(type.isPrimitive() || Number.class.isAssignableFrom(type) ? number(value) : value, type);
    }

    /** Returns the whole part of a number that has a fraction. */
    static Optional<BigDecimal> truncated(Object value) {
        boolean mayHaveFraction = value instanceof BigDecimal
                || ((value instanceof Double || value instanceof Float)
                        && Double.isFinite(((Number) value).doubleValue()));
        return mayHaveFraction
                ? Optional.of(new BigDecimal(value.toString()))
                        .filter(number -> number.stripTrailingZeros().scale() > 0)
                        .map(number -> number.setScale(0, RoundingMode.DOWN))
                : Optional.empty();
    }

    private Number number(Object value) {
        if (value instanceof Number number) {
            return number;
        }
        return switch (text(value).strip().toLowerCase(Locale.ROOT)) {
            case "true" -> 1;
            case "false" -> 0;
            default -> new BigDecimal(text(value).strip());
        };
    }

    @SuppressWarnings("JavaUtilDate") // JDBC's date classes extend it.
    private @Nullable Object time(Object value, Class<?> type, ZoneId local) {
        if (type.isInstance(value)) {
            return value;
        } else if (value instanceof Instant instant) {
            return type == Timestamp.class
                    ? Timestamp.from(instant)
                    : type == OffsetDateTime.class
                            ? instant.atZone(zone).toOffsetDateTime()
                            : type == ZonedDateTime.class
                                    ? instant.atZone(zone)
                                    : time(LocalDateTime.ofInstant(instant, zone), type, local);
        } else if (value instanceof LocalDate date) {
            return time(date.atStartOfDay(), type, local);
        } else if (value instanceof LocalTime time && type == Time.class) {
            return new Time(fromLocal(time.atDate(LocalDate.EPOCH), local).getTime());
        } else if (value instanceof LocalDateTime time) {
            if (type == Timestamp.class) {
                return fromLocal(time, local);
            } else if (type == Date.class) {
                return new Date(fromLocal(time.with(LocalTime.MIDNIGHT), local).getTime());
            } else if (type == Time.class) {
                return time(time.toLocalTime(), type, local);
            }
        }
        return exact.convert(value, type);
    }

    private String text(Object value, Column column) {
        return value instanceof List || value instanceof Map
                ? new NestedText(this::text).of(value, SqlType.parse(column.type()))
                : text(value);
    }

    private String text(Object value) {
        if (value instanceof Instant instant && !INFINITE.contains(value)) {
            return TIMESTAMP.format(instant.atZone(zone));
        } else if (value instanceof LocalDateTime time) {
            return TIMESTAMP.format(time);
        }
        return value instanceof LocalTime time
                ? DateTimeFormatter.ISO_LOCAL_TIME.format(time)
                : Printable.value(value, zone);
    }
}

package io.akkord.table.internal.database;

import io.akkord.database.Dialect;
import io.akkord.table.internal.jdbc.TargetColumn;
import io.akkord.table.internal.value.TimesOfTexts;
import io.akkord.table.schema.Interval;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Set;

/**
 * Converts values for a column of dates, times or intervals, as {@link ExactValues} does for others.
 *
 * @param type is the name of the column's type, or of that of its elements, in lower case
 * @param zone converts between instants and local times, as in a cast of the query
 * @param isUtc tells whether a session of MariaDB was set to UTC, which the instants of a TIMESTAMP column need
 */
record ExactTimes(TargetColumn column, String type, ZoneId zone, boolean isUtc) {
    private static final Set<Object> EARLIEST = Set.of(LocalDate.MIN, LocalDateTime.MIN, Instant.MIN);
    private static final Set<Object> LATEST = Set.of(LocalDate.MAX, LocalDateTime.MAX, Instant.MAX);

    /** PostgreSQL's driver turns earlier years into minus infinity. */
    private static final int FIRST_YEAR = -4712;

    /** @throws DateTimeException if the value is of another kind */
    Object of(Object value) throws SQLException {
        return switch (type) {
            case "interval" -> interval(value);
            case "time", "timetz" -> timeOfDay(value);
            default ->
                isPostgres() && (EARLIEST.contains(value) || LATEST.contains(value))
                        ? (LATEST.contains(value) ? "infinity" : "-infinity")
                        : timestamp(value instanceof String text ? TimesOfTexts.parse(text) : value);
        };
    }

    private Object interval(Object value) throws SQLException {
        column.requireExactElements(require(value instanceof Interval || value instanceof String, value));
        return value.toString();
    }

    private Object timeOfDay(Object value) throws SQLException {
        if (type.equals("timetz")) {
            column.requireExactElements(require(value instanceof OffsetTime || value instanceof String, value));
            return value.toString();
        }
        LocalTime time = value instanceof String text
                ? LocalTime.parse(text.strip())
                : (LocalTime) require(value instanceof LocalTime, value);
        column.requireExactElements(time);
        return DateTimeFormatter.ISO_LOCAL_TIME.format(time);
    }

    private Object timestamp(Object value) throws SQLException {
        LocalDateTime local = value instanceof Instant instant
                ? LocalDateTime.ofInstant(instant, zone)
                : value instanceof LocalDate date
                        ? date.atStartOfDay()
                        : (LocalDateTime) require(value instanceof LocalDateTime, value);
        require(isPostgres() ? local.getYear() >= FIRST_YEAR : local.getYear() >= 1 && local.getYear() <= 9999, value);
        column.requireExactElements(local);
        if (type.equals("date")) {
            return local.toLocalDate();
        }
        if (column.hidesInstants() && isUtc != (value instanceof Instant)) {
            throw new SQLDataException("the TIMESTAMP column " + column.name() + " cannot tell the time zone of "
                    + value + "; cast all values for such columns to TIMESTAMPTZ");
        }
        if (!type.equals("timestamptz") && !(column.hidesInstants() && isUtc)) {
            // MariaDB's driver may convert objects, but never a text.
            return isPostgres() ? local : DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(local);
        }
        Instant instant = value instanceof Instant given
                ? given
                : local.atZone(zone).withLaterOffsetAtOverlap().toInstant();
        return isPostgres()
                ? instant.atOffset(ZoneOffset.UTC)
                : DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(instant.atOffset(ZoneOffset.UTC));
    }

    private boolean isPostgres() {
        return column.dialect() == Dialect.POSTGRESQL;
    }

    private static Object require(boolean fits, Object value) {
        if (!fits) {
            throw new DateTimeException("the column cannot hold " + value);
        }
        return value;
    }
}

package io.akkord.stream.jdbc;

import io.akkord.database.Dialect;
import io.akkord.table.internal.jdbc.TargetColumn;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.sql.Types;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoField;
import java.time.temporal.ChronoUnit;
import java.time.zone.ZoneRules;
import java.util.GregorianCalendar;
import java.util.Optional;
import java.util.TimeZone;
import java.util.concurrent.TimeUnit;

/** Says how the values of a growing column become offsets: numbers stay as they are, and times become microseconds. */
enum OffsetType {
    NUMBER,
    TIMESTAMP,
    INSTANT;

    private static final LocalDateTime EPOCH = LocalDateTime.ofEpochSecond(0, 0, ZoneOffset.UTC);

    /** Returns nothing for a column that has neither numbers nor timestamps. */
    static Optional<OffsetType> of(ResultSetMetaData result, int column) throws SQLException {
        if (TargetColumn.hasZone(result.getColumnType(column), result.getColumnTypeName(column))) {
            return Optional.of(INSTANT);
        }
        return switch (result.getColumnType(column)) {
            case Types.TINYINT, Types.SMALLINT, Types.INTEGER, Types.BIGINT, Types.NUMERIC, Types.DECIMAL ->
                Optional.of(NUMBER);
            case Types.TIMESTAMP -> Optional.of(TIMESTAMP);
            default -> Optional.empty();
        };
    }

    /**
     * The offset after any row that is added now. A database has the real time even if the stream's clock is virtual, and a time without a
     * zone may be that of any place.
     */
    long present(long streamMillis) {
        long micros = 1000 * (Math.max(streamMillis, System.currentTimeMillis()) + 1);
        return switch (this) {
            case NUMBER -> Long.MAX_VALUE;
            case TIMESTAMP -> micros + TimeUnit.HOURS.toMicros(14);
            case INSTANT -> micros;
        };
    }

    /** Whether an offset is further ahead than a difference between clocks explains. */
    boolean isFuture(long offset, long streamMillis) {
        return offset - TimeUnit.MINUTES.toMicros(1) > present(streamMillis);
    }

    /** Below all rows, and in the range of any database. */
    long lowest() {
        return this == NUMBER
                ? Long.MIN_VALUE / 4
                : micros(LocalDate.of(1000, 1, 1).atStartOfDay());
    }

    long offset(ResultSet row, int column) throws SQLException {
        try {
            return switch (this) {
                case NUMBER -> row.getBigDecimal(column).longValueExact();
                case TIMESTAMP -> micros(localTime(row, column));
                case INSTANT ->
                    micros(row.getObject(column, OffsetDateTime.class)
                            .withOffsetSameInstant(ZoneOffset.UTC)
                            .toLocalDateTime());
            };
        } catch (ArithmeticException e) {
            throw new SQLException(
                    "the incrementing column has the value " + row.getString(column)
                            + "; use a column of integers or finite timestamps",
                    e);
        }
    }

    /** MariaDB's driver moves a time that the zone of this JVM skips, unless it is given a calendar. */
    static LocalDateTime localTime(ResultSet row, int column) throws SQLException {
        LocalDateTime time = row.getObject(column, LocalDateTime.class);
        ZoneRules rules = ZoneId.systemDefault().getRules();
        if (time.isBefore(EPOCH)
                || rules.getOffset(time).equals(rules.getOffset(time.minusDays(1)))
                || Dialect.of(row.getStatement().getConnection()) != Dialect.MYSQL) {
            return time;
        }
        Timestamp utc = row.getTimestamp(column, new GregorianCalendar(TimeZone.getTimeZone(ZoneOffset.UTC)));
        return LocalDateTime.ofInstant(utc.toInstant(), ZoneOffset.UTC);
    }

    Object value(long offset) {
        return switch (this) {
            case NUMBER -> offset;
            case TIMESTAMP -> EPOCH.plus(offset, ChronoUnit.MICROS);
            case INSTANT -> EPOCH.plus(offset, ChronoUnit.MICROS).atOffset(ZoneOffset.UTC);
        };
    }

    static long micros(LocalDateTime time) {
        return Math.addExact(
                Math.multiplyExact(time.toEpochSecond(ZoneOffset.UTC), 1_000_000),
                time.get(ChronoField.MICRO_OF_SECOND));
    }
}

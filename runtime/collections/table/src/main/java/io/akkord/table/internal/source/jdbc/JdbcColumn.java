package io.akkord.table.internal.source.jdbc;

import static java.time.temporal.ChronoField.NANO_OF_SECOND;

import io.akkord.table.internal.source.cell.CellType;
import io.akkord.table.internal.source.file.ColumnNames;
import io.akkord.table.internal.source.staging.ColumnBuffer;
import io.akkord.table.internal.source.staging.Encoding;
import io.akkord.table.schema.Column;
import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Types;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * A column of a result, with the type that holds its values. What has no counterpart is read as text.
 *
 * @param cell empty for bytes
 * @param exactTypeName is the database's own name of the type
 * @param isOpenDecimal whether the database declares no precision, or one that the engine does not have
 */
public record JdbcColumn(
        int index, Column column, Optional<CellType> cell, String exactTypeName, boolean isOpenDecimal) {
    static final int MAX_PRECISION = 38;

    /** Of a decimal for which the database names none; PostgreSQL's averages have up to so many. */
    static final int OPEN_SCALE = 20;

    /** The engine's infinite dates and times are the largest numbers and their negations. */
    private static final int LAST_DAY = Integer.MAX_VALUE;

    private static final long LAST_MICROSECOND = Long.MAX_VALUE;
    private static final Pattern OUTSIDE_A_DAY = Pattern.compile("(-|\\d{3}|[3-9]\\d|2[5-9]|24.*[1-9]).*");

    static List<JdbcColumn> of(ResultSetMetaData result) throws SQLException {
        List<String> labels = new ArrayList<>();
        for (int i = 1; i <= result.getColumnCount(); i++) {
            labels.add(result.getColumnLabel(i));
        }
        List<JdbcColumn> columns = new ArrayList<>();
        for (String name : ColumnNames.unique(labels)) {
            int index = columns.size() + 1;
            String type = type(result, index);
            boolean isOpen = (result.getColumnType(index) == Types.NUMERIC
                            || result.getColumnType(index) == Types.DECIMAL)
                    && !type.equals("DECIMAL(" + result.getPrecision(index) + "," + result.getScale(index) + ")");
            columns.add(new JdbcColumn(
                    index,
                    new Column(name, type),
                    type.equals("BLOB") ? Optional.empty() : Optional.of(CellType.of(type)),
                    result.getColumnTypeName(index),
                    isOpen));
        }
        return columns;
    }

    String typeName() {
        return exactTypeName.toLowerCase(Locale.ROOT);
    }

    /** MariaDB's driver reports a YEAR as a date. */
    boolean isYear() {
        return typeName().equals("year");
    }

    /** Returns this column with a type that {@link DeclaredTypes} may have chosen for it, or else as it is. */
    JdbcColumn readAs(String type) {
        boolean mayBeChosen = (isOpenDecimal && type.startsWith("DECIMAL(")) || (isYear() && type.equals("INTEGER"));
        return mayBeChosen
                ? new JdbcColumn(
                        index,
                        new Column(column.name(), type),
                        Optional.of(CellType.of(type)),
                        exactTypeName,
                        isOpenDecimal)
                : this;
    }

    /** The encoding of instants has no infinity, and a scan's time zone is UTC. */
    Encoding encoding() {
        Encoding usual = cell.map(CellType::encoding).orElse(Encoding.BYTES);
        return usual == Encoding.INSTANT ? Encoding.TIMESTAMP : usual;
    }

    /** Adds its value in the present row, unless that is null. */
    void copy(ResultSet row, ColumnBuffer out) throws SQLException {
        try {
            if (cell.isEmpty()) {
                Optional.ofNullable(row.getBytes(index)).ifPresent(out::addBytes);
            } else {
                copy(row, cell.get(), out);
            }
        } catch (ArithmeticException e) {
            throw new SQLException(
                    "column %s: %s does not fit into %s; cast it in the query%s"
                            .formatted(
                                    ColumnNames.quoted(column.name()),
                                    ColumnNames.quoted(row.getString(index)),
                                    column.type(),
                                    isOpenDecimal ? ", or create the table again if the value is new" : ""),
                    e);
        } catch (SQLException e) {
            throw new SQLException("column " + ColumnNames.quoted(column.name()) + ": " + e.getMessage(), e);
        }
    }

    private void copy(ResultSet row, CellType type, ColumnBuffer out) throws SQLException {
        switch (type.kind()) {
            case TEXT -> present(row.getString(index), row).ifPresent(out::addText);
            case BOOLEAN -> truth(row).ifPresent(value -> out.addLong(value ? 1 : 0));
            case INTEGER ->
                present(row.getBigDecimal(index), row).ifPresent(value -> out.addLong(value.longValueExact()));
            case FLOATING -> present(row.getDouble(index), row).ifPresent(out::addDouble);
            case DECIMAL -> present(row.getBigDecimal(index), row).ifPresent(value -> out.addText(exact(value, type)));
            case DATE ->
                present(row.getObject(index, LocalDate.class), row).ifPresent(value -> out.addInt(days(value)));
            case TIME -> timeOfDay(row).ifPresent(out::addLong);
            case TIMESTAMP ->
                present(row.getObject(index, LocalDateTime.class), row)
                        .ifPresent(value -> out.addLong(micros(value, ZoneOffset.UTC)));
            case INSTANT ->
                present(row.getObject(index, OffsetDateTime.class), row)
                        .ifPresent(value -> out.addLong(micros(value.toLocalDateTime(), value.getOffset())));
        }
    }

    /** The BOOLEAN of MariaDB is a TINYINT, which may hold other numbers. */
    private Optional<Boolean> truth(ResultSet row) throws SQLException {
        if ((exactTypeName.equals("BOOLEAN") || exactTypeName.equals("TINYINT")) && (row.getInt(index) & ~1) != 0) {
            throw new ArithmeticException("neither 0 nor 1");
        }
        return present(row.getBoolean(index), row);
    }

    /** Drivers wrap a TIME of MariaDB that is negative or longer than a day, and shorten the end of the day. */
    private Optional<Long> timeOfDay(ResultSet row) throws SQLException {
        String text = present(row.getString(index), row).orElse("00:");
        if (OUTSIDE_A_DAY.matcher(text).matches()) {
            throw new ArithmeticException("not within a day");
        }
        return text.startsWith("24:")
                ? Optional.of(TimeUnit.DAYS.toMicros(1))
                : present(row.getObject(index, LocalTime.class), row)
                        .map(value -> micros(value.toSecondOfDay(), value.get(NANO_OF_SECOND)));
    }

    /** PostgreSQL's driver gives the infinite values as the first and the last that Java has. */
    private static int days(LocalDate date) {
        return isInfinite(date) ? Integer.signum(date.getYear()) * LAST_DAY : Math.toIntExact(date.toEpochDay());
    }

    private static long micros(LocalDateTime time, ZoneOffset offset) {
        return isInfinite(time.toLocalDate())
                ? Integer.signum(time.getYear()) * LAST_MICROSECOND
                : micros(time.toEpochSecond(offset), time.get(NANO_OF_SECOND));
    }

    private static boolean isInfinite(LocalDate date) {
        return date.equals(LocalDate.MIN) || date.equals(LocalDate.MAX);
    }

    private static <T> Optional<T> present(T value, ResultSet row) throws SQLException {
        return row.wasNull() ? Optional.empty() : Optional.ofNullable(value);
    }

    private static String exact(BigDecimal value, CellType type) {
        BigDecimal scaled = value.setScale(type.scale());
        if (scaled.precision() > type.precision()) {
            throw new ArithmeticException("too many digits");
        }
        return scaled.toPlainString();
    }

    private static long micros(long seconds, int nanos) {
        if (nanos % 1000 != 0) {
            throw new ArithmeticException("finer than microseconds");
        }
        return Math.addExact(Math.multiplyExact(seconds, 1_000_000), nanos / 1000);
    }

    /** PostgreSQL's driver tells some types only by their names. */
    private static String type(ResultSetMetaData result, int index) throws SQLException {
        String name = result.getColumnTypeName(index).toLowerCase(Locale.ROOT);
        return switch (result.getColumnType(index)) {
            case Types.BOOLEAN -> "BOOLEAN";
            case Types.BIT -> result.getPrecision(index) == 1 ? "BOOLEAN" : "VARCHAR";
            case Types.TINYINT, Types.SMALLINT -> "INTEGER";
            case Types.INTEGER -> name.equals("int4") || name.equals("serial") ? "INTEGER" : "BIGINT";
            case Types.BIGINT -> name.contains("unsigned") ? "DECIMAL(20,0)" : "BIGINT";
            case Types.REAL, Types.FLOAT, Types.DOUBLE -> name.equals("money") ? "VARCHAR" : "DOUBLE";
            case Types.DECIMAL, Types.NUMERIC -> decimal(result.getPrecision(index), result.getScale(index));
            case Types.DATE -> "DATE";
            case Types.TIME -> name.equals("timetz") ? "VARCHAR" : "TIME";
            case Types.TIMESTAMP -> name.equals("timestamptz") ? "TIMESTAMP WITH TIME ZONE" : "TIMESTAMP";
            case Types.TIMESTAMP_WITH_TIMEZONE -> "TIMESTAMP WITH TIME ZONE";
            case Types.BINARY, Types.VARBINARY, Types.LONGVARBINARY, Types.BLOB -> "BLOB";
            default -> "VARCHAR";
        };
    }

    private static String decimal(int precision, int scale) {
        boolean isNamed = precision > 0 && scale >= 0 && scale <= Math.min(precision, MAX_PRECISION);
        return "DECIMAL("
                + (isNamed ? Math.min(precision, MAX_PRECISION) + "," + scale : MAX_PRECISION + "," + OPEN_SCALE) + ")";
    }
}

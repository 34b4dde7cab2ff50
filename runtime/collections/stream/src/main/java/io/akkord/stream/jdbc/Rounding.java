package io.akkord.stream.jdbc;

import io.akkord.stream.internal.StreamLog;
import io.akkord.table.internal.jdbc.Dialect;
import io.akkord.table.internal.jdbc.TargetColumn;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.sql.Types;
import java.time.temporal.ChronoField;
import java.time.temporal.Temporal;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Warns of values that their column rounds. They are not refused, because a released program may rely on the rounding. */
final class Rounding {

    private record Place(String sink, TargetColumn column) {}

    private static final Set<Place> REPORTED = ConcurrentHashMap.newKeySet();

    /** MariaDB reports this scale for a FLOAT or DOUBLE that declares none. */
    private static final int NO_SCALE = 31;

    private Rounding() {}

    /** Warns once for each column in the life of a worker. */
    static void check(String sink, TargetColumn column, Stream<@Nullable Object> values) {
        Place place = new Place(sink, column);
        if (column.dialect() != Dialect.SQLITE
                && !REPORTED.contains(place)
                && values.anyMatch(value -> isRounded(column, value))
                && REPORTED.add(place)) {
            StreamLog.warn("The column " + column.name() + " of type " + column.typeName()
                    + " rounds the values that a stream writes to " + sink
                    + ". Round them in the program if that is intended, or else change the type of the column.");
        }
    }

    private static boolean isRounded(TargetColumn column, @Nullable Object value) {
        if (value instanceof Temporal time && time.isSupported(ChronoField.NANO_OF_DAY)) {
            return isRounded(column, time.getLong(ChronoField.NANO_OF_DAY));
        }
        boolean isExactOrFinite = value instanceof BigDecimal
                || value instanceof BigInteger
                || value instanceof Long
                || value instanceof Integer
                || ((value instanceof Double || value instanceof Float)
                        && Double.isFinite(((Number) value).doubleValue()));
        return isExactOrFinite && isRounded(column, new BigDecimal(String.valueOf(value)).stripTrailingZeros());
    }

    private static boolean isRounded(TargetColumn column, long nanos) {
        return switch (column.type()) {
            case Types.DATE -> nanos != 0;
            case Types.TIME, Types.TIME_WITH_TIMEZONE, Types.TIMESTAMP, Types.TIMESTAMP_WITH_TIMEZONE -> nanos
                            % (long) Math.pow(10, 9 - Math.min(9, column.scale()))
                    != 0;
            default -> false;
        };
    }

    /** A floating-point column keeps a number if it gives the same digits back. */
    private static boolean isRounded(TargetColumn column, BigDecimal number) {
        boolean isFloating =
                column.type() == Types.REAL || column.type() == Types.FLOAT || column.type() == Types.DOUBLE;
        if (!isFloating) {
            boolean isDecimal = column.type() == Types.NUMERIC || column.type() == Types.DECIMAL;
            return isDecimal && column.precision() > 0 && number.scale() > column.scale();
        }
        if (column.typeName().equals("money")) {
            return number.scale() > 2;
        }
        if (column.dialect() == Dialect.MYSQL && column.scale() < NO_SCALE && number.scale() > column.scale()) {
            return true;
        }
        double stored = column.type() == Types.REAL ? number.floatValue() : number.doubleValue();
        String printed = column.type() == Types.REAL ? Float.toString((float) stored) : Double.toString(stored);
        return Double.isInfinite(stored)
                || (new BigDecimal(printed).compareTo(number) != 0
                        && new BigDecimal(stored)
                                        .round(new MathContext(number.precision()))
                                        .compareTo(number)
                                != 0);
    }
}

package io.akkord.stream.jdbc;

import io.akkord.table.internal.jdbc.Dialect;
import io.akkord.table.internal.jdbc.TargetColumn;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.sql.Types;
import java.time.temporal.ChronoField;
import java.time.temporal.Temporal;

/** Tells which values a column rounds. */
final class Rounding {

    /** MariaDB reports this scale for a FLOAT or DOUBLE that declares none. */
    private static final int NO_SCALE = 31;

    private Rounding() {}

    static boolean isRounded(TargetColumn column, Object value) {
        if (column.dialect() == Dialect.SQLITE) {
            return false;
        }
        if (value instanceof Temporal time && time.isSupported(ChronoField.NANO_OF_DAY)) {
            return roundsTime(column, time.getLong(ChronoField.NANO_OF_DAY));
        }
        boolean isExactOrFinite = value instanceof BigDecimal
                || value instanceof BigInteger
                || value instanceof Long
                || value instanceof Integer
                || ((value instanceof Double || value instanceof Float)
                        && Double.isFinite(((Number) value).doubleValue()));
        return isExactOrFinite && roundsNumber(column, new BigDecimal(String.valueOf(value)).stripTrailingZeros());
    }

    private static boolean roundsTime(TargetColumn column, long nanos) {
        return switch (column.type()) {
            case Types.DATE -> nanos != 0;
            case Types.TIME, Types.TIME_WITH_TIMEZONE, Types.TIMESTAMP, Types.TIMESTAMP_WITH_TIMEZONE ->
                nanos % (long) Math.pow(10, 9 - Math.min(9, column.scale())) != 0;
            default -> false;
        };
    }

    /** A floating-point column keeps a number if it gives the same digits back. */
    private static boolean roundsNumber(TargetColumn column, BigDecimal number) {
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

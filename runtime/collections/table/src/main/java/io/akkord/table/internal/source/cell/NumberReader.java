package io.akkord.table.internal.source.cell;

import io.akkord.table.internal.source.staging.ColumnBuffer;
import java.math.BigDecimal;
import java.util.Locale;
import java.util.stream.DoubleStream;

/** Reads numbers: the plain ones in one pass over their bytes, the others by way of a {@link Numeral}. */
final class NumberReader implements CellReader {
    private static final int LONG_DIGITS = 18;
    private static final int DOUBLE_DIGITS = 15;
    private static final double[] POWERS_OF_TEN = DoubleStream.iterate(1, power -> 10 * power)
            .limit(DOUBLE_DIGITS + 1)
            .toArray();

    private final CellType type;
    private final boolean isGiven;
    private final char decimal;
    private final Numeral numeral;
    private final char[] characters = new char[Numeral.MEASURED_DIGITS + 2];

    NumberReader(CellFormat format) {
        type = format.type();
        isGiven = format.isGiven();
        decimal = Numeral.mark(format.convention());
        numeral = new Numeral(format);
    }

    @Override
    public boolean read(byte[] text, int from, int to, ColumnBuffer out) {
        return readPlain(text, from, to, out) || readAny(text, from, to, out);
    }

    private boolean readPlain(byte[] text, int from, int to, ColumnBuffer out) {
        boolean isNegative = from < to && text[from] == '-';
        int first = isNegative ? from + 1 : from;
        int mark = to;
        long digits = 0;
        for (int i = first; i < to; i++) {
            char digit = (char) (text[i] - '0');
            if (digit <= 9) {
                digits = 10 * digits + digit;
            } else if (text[i] == decimal && mark == to) {
                mark = i;
            } else {
                return false;
            }
        }
        int scale = Math.max(0, to - mark - 1);
        int count = mark - first + scale;
        if (mark == first || (text[first] == '0' && mark - first > 1)) {
            return false;
        }
        if (type.kind() == CellType.Kind.INTEGER) {
            return mark == to && count <= LONG_DIGITS && addInteger(isNegative ? -digits : digits, out);
        }
        if (type.kind() == CellType.Kind.DECIMAL) {
            return decimal != ','
                    && scale <= type.scale()
                    && mark - first <= type.precision() - type.scale()
                    && Cells.readText(text, from, to, out);
        }
        if (count > DOUBLE_DIGITS) {
            return !Numeral.isLong(mark - first, scale) && addRounded(text, from, to, out);
        }
        // Both are exact, so the one rounding is the right one.
        double value = (double) digits / POWERS_OF_TEN[scale];
        out.addDouble(isNegative ? -value : value);
        return true;
    }

    private boolean addRounded(byte[] text, int from, int to, ColumnBuffer out) {
        for (int i = from; i < to; i++) {
            characters[i - from] = text[i] == ',' ? '.' : (char) text[i];
        }
        out.addDouble(Numeral.toDouble(characters, to - from));
        return true;
    }

    private boolean readAny(byte[] text, int from, int to, ColumnBuffer out) {
        boolean isNumeral = numeral.parse(text, from, to);
        if (type.kind() == CellType.Kind.FLOATING) {
            return isNumeral ? addFloating(out) : addNotFinite(Cells.text(text, from, to), out);
        }
        return isNumeral
                && (isGiven || type.scale() > 0 || numeral.isWrittenWhole())
                && addExact(numeral.toDecimal().stripTrailingZeros(), out);
    }

    private boolean addExact(BigDecimal value, ColumnBuffer out) {
        if (value.scale() > type.scale()) {
            return false;
        }
        if (type.kind() == CellType.Kind.INTEGER) {
            return value.toBigInteger().bitLength() < Long.SIZE && addInteger(value.longValue(), out);
        }
        if (value.setScale(type.scale()).precision() > type.precision()) {
            return false;
        }
        out.addText(value.toPlainString());
        return true;
    }

    private boolean addInteger(long value, ColumnBuffer out) {
        if (value >> (type.precision() - 1) != value >> (Long.SIZE - 1)) {
            return false;
        }
        out.addLong(value);
        return true;
    }

    private boolean addFloating(ColumnBuffer out) {
        double value = numeral.toDouble();
        if (Double.isInfinite(type.precision() == Float.SIZE ? (float) value : value)
                || (!isGiven && numeral.isLong() && !keeps(value, numeral.toDecimal()))) {
            return false;
        }
        out.addDouble(value);
        return true;
    }

    /** Whether the digits that were written can be had again from the double. */
    private static boolean keeps(double value, BigDecimal written) {
        BigDecimal error = new BigDecimal(value).subtract(written).abs();
        return error.add(error).compareTo(written.stripTrailingZeros().ulp()) <= 0;
    }

    private static boolean addNotFinite(String word, ColumnBuffer out) {
        switch (word.toLowerCase(Locale.ROOT)) {
            case "nan", "-nan" -> out.addDouble(Double.NaN);
            case "inf", "+inf", "infinity", "+infinity" -> out.addDouble(Double.POSITIVE_INFINITY);
            case "-inf", "-infinity" -> out.addDouble(Double.NEGATIVE_INFINITY);
            default -> {
                return false;
            }
        }
        return true;
    }
}

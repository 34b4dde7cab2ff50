package io.akkord.table.internal.source.cell;

import com.fasterxml.jackson.core.io.NumberInput;
import com.fasterxml.jackson.core.json.PackageVersion;
import java.math.BigDecimal;

/** Takes a number as people write it, such as {@code -1.234,5}, and holds it as Java does. */
final class Numeral {

    private static final int JACKSON_PARSES_ARRAYS = 18;
    /** As many as programs print of a double, with the zeros before them. */
    static final int MEASURED_DIGITS = 21;

    private static final int MAX_BYTES = 400;
    private static final int PHONE_DIGITS = 8;
    private static final char NONE = '\uffff';

    private final char decimal;
    private final String thousands;
    private final boolean isGiven;

    private char[] plain = {};
    private int length;
    private String text = "";
    private int at;
    private int wholeDigits;
    private int fractionDigits;
    private boolean hasExponent;

    Numeral(CellFormat format) {
        decimal = mark(format.convention());
        thousands = " '\u00a0\u202f\u2009\u2019" + mark(format.convention().opposite());
        isGiven = format.isGiven();
    }

    static char mark(Convention convention) {
        return switch (convention) {
            case DECIMAL_POINT -> '.';
            case DECIMAL_COMMA -> ',';
            default -> NONE;
        };
    }

    /** Whether it is a number; the other methods then speak of it. */
    boolean parse(byte[] bytes, int from, int to) {
        if (to - from > MAX_BYTES) {
            return false;
        }
        text = Cells.text(bytes, from, to);
        plain = plain.length < text.length() ? new char[text.length()] : plain;
        at = 0;
        length = 0;
        sign();
        if (!wholePart()) {
            return false;
        }
        fractionDigits = take(decimal, '.') ? digits() : 0;
        hasExponent = take('e', 'e') || take('E', 'e');
        return wholeDigits + fractionDigits > 0
                && (!hasExponent || exponent())
                && at == text.length()
                && !isPhoneNumber();
    }

    boolean isWrittenWhole() {
        return fractionDigits == 0 && !hasExponent;
    }

    /** Whether it may be an amount or a key of more digits than a double has, rather than a measurement. */
    boolean isLong() {
        return !hasExponent && isLong(wholeDigits, fractionDigits);
    }

    static boolean isLong(int wholeDigits, int fractionDigits) {
        return wholeDigits + fractionDigits > (wholeDigits > 12 ? 15 : MEASURED_DIGITS);
    }

    double toDouble() {
        return toDouble(plain, length);
    }

    /** A program may bring a Jackson before 2.18, which only parses strings. */
    static double toDouble(char[] digits, int length) {
        return PackageVersion.VERSION.getMinorVersion() >= JACKSON_PARSES_ARRAYS
                ? NumberInput.parseDouble(digits, 0, length, true)
                : NumberInput.parseDouble(new String(digits, 0, length), true);
    }

    BigDecimal toDecimal() {
        return new BigDecimal(plain, 0, length);
    }

    private boolean isPhoneNumber() {
        return !isGiven && plain[0] == '+' && wholeDigits >= PHONE_DIGITS && isWrittenWhole();
    }

    private boolean wholePart() {
        boolean startsWithZero = next() == '0';
        wholeDigits = digits();
        char mark = next();
        if (!startsWithZero && wholeDigits >= 1 && wholeDigits <= 3 && thousands.indexOf(mark) >= 0) {
            for (; next() == mark; wholeDigits += 3) {
                at++;
                if (digits() != 3) {
                    return false;
                }
            }
        }
        return !startsWithZero || wholeDigits == 1 || isGiven;
    }

    private boolean exponent() {
        sign();
        int digits = digits();
        return digits >= 1 && digits <= 3;
    }

    private void sign() {
        if (!take('-', '-') && !take('\u2212', '-')) {
            take('+', '+');
        }
    }

    private int digits() {
        int start = at;
        while (Cells.isDigit(next())) {
            plain[length++] = text.charAt(at++);
        }
        return at - start;
    }

    private boolean take(char written, char meant) {
        if (next() != written) {
            return false;
        }
        at++;
        plain[length++] = meant;
        return true;
    }

    private char next() {
        return at < text.length() ? text.charAt(at) : '\0';
    }
}

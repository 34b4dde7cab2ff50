package io.akkord.formats.time;

import java.time.Month;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** Reads dates whose year has four digits, times down to microseconds, and both together, with or without an offset. */
public final class TimeParser {

    /** The result for a text that is not a value of the parser's kind. */
    public static final long INVALID = Long.MIN_VALUE;

    public static final long SECOND = 1_000_000;
    public static final long DAY = 86_400 * SECOND;

    public enum Kind {
        DATE,
        TIME,
        TIMESTAMP,
        INSTANT
    }

    /** Decides what {@code 01/02/2024} means. With {@code UNKNOWN}, such a date is invalid. */
    public enum DateOrder {
        UNKNOWN,
        DAY_FIRST,
        MONTH_FIRST
    }

    private static final List<String> MONTHS = Arrays.stream(Month.values())
            .map(month -> month.name().toLowerCase(Locale.ROOT))
            .toList();
    private static final String BETWEEN = "-/., ";

    private final Kind kind;
    private final DateOrder order;
    private final boolean isGiven;

    /** @param isGiven whether the user has named the type; only then is {@code 3:45} a time of day */
    public TimeParser(Kind kind, DateOrder order, boolean isGiven) {
        this.kind = kind;
        this.order = order;
        this.isGiven = isGiven;
    }

    /** Returns the microseconds since 1970, or since midnight for a time, that these bytes of UTF-8 spell, or {@link #INVALID}. */
    public long micros(byte[] text, int from, int to) {
        boolean isLocal = kind == Kind.TIMESTAMP || (kind == Kind.DATE && to - from == IsoTimes.DATE_BYTES);
        long micros = isLocal ? IsoTimes.micros(text, from, to) : IsoTimes.OTHER;
        return micros == IsoTimes.OTHER ? parse(new Cursor(text, from, to)) : micros;
    }

    private long parse(Cursor in) {
        long micros = kind == Kind.TIME ? time(in) : date(in) * DAY;
        if ((kind == Kind.TIMESTAMP && !in.isAtEnd()) || kind == Kind.INSTANT) {
            in.require(in.digitsAhead() == 0);
            in.pass("T, ");
            micros += time(in) - (kind == Kind.INSTANT ? offset(in) : 0);
        }
        return in.require(in.isAtEnd()) ? micros : INVALID;
    }

    private long date(Cursor in) {
        int digits = in.digitsAhead();
        int first = digits == 0 ? month(in) : in.number(1, digits == 4 ? 4 : 2);
        int mark = in.peek();
        passMarks(in, digits == 0);
        boolean isNamed = digits > 0 && !Cursor.isDigit(in.peek());
        int second = isNamed ? month(in) : in.number(1, 2);
        in.require(
                (digits == 0 || isNamed)
                        ? BETWEEN.indexOf(in.peek()) >= 0
                        : (in.peek() == mark && "-/.".indexOf(mark) >= 0));
        passMarks(in, isNamed);
        if (digits == 4) {
            return epochDay(in, first, second, in.number(1, 2));
        }
        int year = in.number(4, 4);
        if (digits == 0 || (!isNamed && order == DateOrder.MONTH_FIRST)) {
            return epochDay(in, year, first, second);
        }
        // Wherever dates are written with points, the day is first.
        in.require(isNamed || mark == '.' || first == second || order == DateOrder.DAY_FIRST);
        return epochDay(in, year, second, first);
    }

    /** A hyphen behind another mark is a minus sign, unless that mark ends an abbreviation, as in {@code 15-Sept.-2024}. */
    private static void passMarks(Cursor in, boolean followsName) {
        boolean endsAbbreviation = followsName && in.peek() == '.';
        if (in.takeAny(BETWEEN)) {
            in.require(endsAbbreviation || in.peek() != '-');
            in.takeAny(BETWEEN);
        }
    }

    private static int month(Cursor in) {
        String word = in.word();
        for (int i = 0; i < MONTHS.size() && word.length() >= 3; i++) {
            if (MONTHS.get(i).startsWith(word)) {
                return i + 1;
            }
        }
        return 0;
    }

    private static long epochDay(Cursor in, int year, int month, int day) {
        long days = IsoTimes.epochDay(year, month, day);
        return in.require(days != IsoTimes.OTHER) ? days : 0;
    }

    private long time(Cursor in) {
        int hour = in.number(1, 2);
        in.require(in.take(':'));
        int minute = in.number(2, 2);
        boolean hasSeconds = in.take(':');
        int second = hasSeconds ? in.number(2, 2) : 0;
        long fraction = hasSeconds && (in.take('.') || in.take(',')) ? fraction(in) : 0;
        in.pass(" ");
        if ("AaPp".indexOf(in.peek()) >= 0) {
            String half = in.word();
            in.require(hour >= 1 && hour <= 12 && (half.equals("am") || half.equals("pm")));
            hour = hour % 12 + (half.equals("pm") ? 12 : 0);
        } else {
            // By itself, 3:45 may be minutes and seconds.
            in.require(hasSeconds || isGiven || kind != Kind.TIME);
        }
        in.require(hour < 24 && minute < 60 && second < 60);
        return ((hour * 60L + minute) * 60 + second) * SECOND + fraction;
    }

    private static long fraction(Cursor in) {
        int digits = in.digitsAhead();
        long micros = in.number(1, 6);
        for (int i = digits; i < 6; i++) {
            micros *= 10;
        }
        in.require(in.number(0, 3) == 0);
        return micros;
    }

    private static long offset(Cursor in) {
        in.pass(" ");
        boolean isWest = in.take('-');
        if (!isWest && !in.take('+')) {
            in.require(in.take('Z') || in.word().equals("utc"));
            return 0;
        }
        int hours = in.number(2, 2);
        int minutes = in.take(':') || !in.isAtEnd() ? in.number(2, 2) : 0;
        in.require(minutes < 60 && hours * 60 + minutes <= 18 * 60);
        return (isWest ? -60 : 60) * (hours * 60L + minutes) * SECOND;
    }
}

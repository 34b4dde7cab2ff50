package io.akkord.table.internal.jdbc;

import io.akkord.table.internal.jdbc.ScalarType.Kind;
import io.akkord.table.schema.Interval;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.charset.StandardCharsets;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.ZoneOffset;
import java.time.temporal.ChronoField;
import java.time.temporal.ChronoUnit;
import java.time.temporal.Temporal;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Tells which values a database would round or cut without an error. It refuses those that are out of range by itself. */
record Rounding(ScalarType type) {

    /** PostgreSQL cuts a longer value of the type {@code name}. */
    private static final int NAME_BYTES = 63;

    private static final Pattern NUMBER = Pattern.compile("(\\d+\\.?\\d*|\\.\\d+)([eE][-+]?\\d{1,4})?");
    private static final Pattern FRACTION_OF_TIME = Pattern.compile("\\d\\.(\\d*[1-9])");
    private static final Pattern AFTER_MIDNIGHT = Pattern.compile("(?<![-+:\\d])(?=\\d+:)[0:.]*[1-9]");
    private static final Pattern NONZERO = Pattern.compile("[1-9]");

    boolean keeps(Object value) {
        return switch (value) {
            case String text -> type.kind() == Kind.TEXT ? hasRoomFor(text) : keepsAllIn(text);
            case Number number -> keepsNumber(number);
            case Timestamp time -> keepsTime(time.toLocalDateTime());
            case OffsetDateTime time -> keepsTime(time.withOffsetSameInstant(ZoneOffset.UTC));
            case Temporal time -> keepsTime(time);
            case Interval interval -> keepsInterval(interval.period(), interval.time());
            case Period period -> keepsInterval(period, Duration.ZERO);
            case Duration time -> keepsInterval(Period.ZERO, time);
            default -> true;
        };
    }

    /** Both databases drop the spaces that exceed the length of a VARCHAR. */
    private boolean hasRoomFor(String text) {
        return switch (type.name()) {
            case "varchar" -> type.precision() <= 0 || text.codePointCount(0, text.length()) <= type.precision();
            case "name" -> text.getBytes(StandardCharsets.UTF_8).length <= NAME_BYTES;
            default -> true;
        };
    }

    /** Checks a text that the database will parse, and that may hold several values, as that of an array does. */
    boolean keepsAllIn(String text) {
        return switch (type.kind()) {
            case WHOLE, DECIMAL, MONEY, FLOAT, DOUBLE ->
                NUMBER.matcher(text)
                        .results()
                        .map(MatchResult::group)
                        // Other fields may hold any integer, and any fraction next to an integer field.
                        .filter(number -> !type.isField() || (type.kind() != Kind.WHOLE && mayRoundField(number)))
                        .allMatch(number -> keepsDecimal(new BigDecimal(number), true));
            case DATE -> !AFTER_MIDNIGHT.matcher(text).find();
            case TIME, TIMESTAMP -> keepsSecondsIn(text);
            case INTERVAL -> type.unit() == ChronoUnit.SECONDS ? keepsSecondsIn(text) : hasOnlyKeptFields(text);
            default -> true;
        };
    }

    private boolean mayRoundField(String number) {
        return type.scale() < 0 || !number.matches("\\d+");
    }

    private boolean keepsSecondsIn(String text) {
        return FRACTION_OF_TIME
                .matcher(text)
                .results()
                .allMatch(fraction -> fraction.group(1).length() <= type.scale());
    }

    /** Knows the form in which PostgreSQL prints an interval. */
    private boolean hasOnlyKeptFields(String text) {
        String kept = switch (type.unit()) {
            case YEARS -> " years?";
            case MONTHS -> " (years?|mon(th)?s?)";
            case DAYS -> " (years?|mon(th)?s?|days?)";
            case HOURS -> " (years?|mon(th)?s?|days?|hours?)|:00";
            default -> " (years?|mon(th)?s?|days?|hours?|minutes?)|:\\d\\d";
        };
        return !NONZERO.matcher(text.replaceAll("(?<![\\d.:])\\d+(" + kept + ")", ""))
                .find();
    }

    private boolean keepsNumber(Number number) {
        boolean isPrinted = number instanceof Double || number instanceof Float;
        boolean isSameOrWider = type.kind() == Kind.DOUBLE || (type.kind() == Kind.FLOAT && number instanceof Float);
        if (isPrinted && (!Double.isFinite(number.doubleValue()) || (isSameOrWider && !hasScale()))) {
            return true;
        } else if (type.kind() == Kind.WHOLE && (number instanceof Integer || number instanceof Long)) {
            return true;
        }
        // A floating-point number counts as the decimal that is printed for it.
        return keepsDecimal(number instanceof BigDecimal exact ? exact : new BigDecimal(number.toString()), isPrinted);
    }

    private boolean keepsDecimal(BigDecimal number, boolean isPrinted) {
        return switch (type.kind()) {
            case WHOLE, BOOLEAN -> fits(number, 0);
            case MONEY -> fits(number, 2);
            case DECIMAL -> type.precision() == 0 || fits(number, type.scale());
            case FLOAT, DOUBLE -> (!hasScale() || fits(number, type.scale())) && givesBack(number, isPrinted);
            default -> !type.name().equals("bit") || fits(number, 0);
        };
    }

    private boolean hasScale() {
        return type.scale() < ScalarType.NO_SCALE;
    }

    private static boolean fits(BigDecimal number, int scale) {
        return number.scale() <= scale
                || number.signum() == 0
                || number.stripTrailingZeros().scale() <= scale;
    }

    /** The last zeros of an integer count as digits, and those of a printed floating-point number do not. */
    private boolean givesBack(BigDecimal given, boolean isPrinted) {
        BigDecimal number = given.stripTrailingZeros();
        double stored = type.kind() == Kind.FLOAT ? number.floatValue() : number.doubleValue();
        MathContext digits = new MathContext(number.precision() - (isPrinted ? 0 : Math.min(0, number.scale())));
        return Double.isFinite(stored) && new BigDecimal(stored).round(digits).compareTo(number) == 0;
    }

    private boolean keepsTime(Temporal time) {
        long nanos = time.isSupported(ChronoField.NANO_OF_DAY) ? time.getLong(ChronoField.NANO_OF_DAY) : 0;
        return switch (type.kind()) {
            case DATE -> nanos == 0;
            case TIME ->
                (time instanceof LocalTime
                                || (time instanceof OffsetTime && !type.name().equals("time")))
                        && keepsNanos(nanos);
            case TIMESTAMP -> keepsNanos(nanos);
            // Drivers send microseconds.
            case TEXT -> nanos % 1000 == 0;
            default -> true;
        };
    }

    private boolean keepsInterval(Period period, Duration time) {
        if (type.kind() != Kind.INTERVAL && type.kind() != Kind.TIME) {
            return true;
        }
        return switch (type.unit()) {
            case YEARS -> period.toTotalMonths() % 12 == 0 && period.get(ChronoUnit.DAYS) == 0 && time.isZero();
            case MONTHS -> period.get(ChronoUnit.DAYS) == 0 && time.isZero();
            case DAYS -> time.isZero();
            case SECONDS -> keepsNanos(time.toNanosPart());
            default -> time.truncatedTo(type.unit()).equals(time);
        };
    }

    private boolean keepsNanos(long nanos) {
        return nanos % Math.powExact(10L, 9 - Math.clamp(type.scale(), 0, 9)) == 0;
    }
}

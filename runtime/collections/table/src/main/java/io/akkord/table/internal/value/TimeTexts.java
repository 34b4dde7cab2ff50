package io.akkord.table.internal.value;

import io.akkord.table.schema.Interval;
import io.akkord.table.schema.TableException;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;

/** Times as the engine writes and reads them. The driver's own classes would pass them through the zone and calendar of the JVM. */
final class TimeTexts {
    private static final String BEFORE_CHRIST = " (BC)";
    private static final String INFINITY = "infinity";

    private TimeTexts() {}

    static LocalDate date(String text) {
        if (text.endsWith(INFINITY)) {
            return text.startsWith("-") ? LocalDate.MIN : LocalDate.MAX;
        }
        int dash = text.indexOf('-');
        int year = Integer.parseInt(text, 0, dash, 10);
        return LocalDate.of(
                text.contains(BEFORE_CHRIST) ? 1 - year : year,
                Integer.parseInt(text, dash + 1, dash + 3, 10),
                Integer.parseInt(text, dash + 4, dash + 6, 10));
    }

    static LocalTime time(String text) {
        if (text.startsWith("24")) {
            throw new TableException("Java has no time of day " + text + "; cast the column to VARCHAR");
        }
        return LocalTime.ofNanoOfDay(duration(text).toNanos());
    }

    static LocalDateTime dateTime(String text) {
        if (text.endsWith(INFINITY)) {
            return text.startsWith("-") ? LocalDateTime.MIN : LocalDateTime.MAX;
        }
        return date(text).atTime(time(text.substring(text.lastIndexOf(' ') + 1)));
    }

    static Instant instant(String text) {
        if (text.endsWith(INFINITY)) {
            return text.startsWith("-") ? Instant.MIN : Instant.MAX;
        }
        int offset = offsetIn(text);
        return dateTime(text.substring(0, offset)).toInstant(ZoneOffset.of(text.substring(offset)));
    }

    static OffsetTime offsetTime(String text) {
        int offset = offsetIn(text);
        return time(text.substring(0, offset)).atOffset(ZoneOffset.of(text.substring(offset)));
    }

    private static int offsetIn(String text) {
        return Math.max(text.lastIndexOf('+'), text.lastIndexOf('-'));
    }

    /** Of a text such as {@code 1 year -3 days 100:00:00.5}. */
    static Interval interval(String text) {
        String[] words = text.split(" ");
        Period period = Period.ZERO;
        for (int i = 0; i + 1 < words.length; i += 2) {
            int count = Integer.parseInt(words[i]);
            period = switch (words[i + 1].charAt(0)) {
                case 'y' -> period.withYears(count);
                case 'm' -> period.withMonths(count);
                default -> period.withDays(count);
            };
        }
        return new Interval(period, words.length % 2 == 0 ? Duration.ZERO : duration(words[words.length - 1]));
    }

    private static Duration duration(String text) {
        int colon = text.indexOf(':');
        long minutes =
                Math.abs(Long.parseLong(text, 0, colon, 10)) * 60 + Integer.parseInt(text, colon + 1, colon + 3, 10);
        long nanos = new BigDecimal(text.substring(colon + 4)).movePointRight(9).longValueExact();
        Duration length = Duration.ofSeconds(minutes * 60, nanos);
        return text.startsWith("-") ? length.negated() : length;
    }

    static String of(LocalDate date) {
        if (date.equals(LocalDate.MIN) || date.equals(LocalDate.MAX)) {
            return infinity(date.getYear());
        }
        return date.toString().replace("+", "");
    }

    static String of(LocalTime time, SqlType type) {
        requireHeld(time.get(ChronoField.NANO_OF_SECOND), time, type);
        return DateTimeFormatter.ISO_LOCAL_TIME.format(time);
    }

    static String of(LocalDateTime time, SqlType type) {
        String date = of(time.toLocalDate());
        return date.endsWith(INFINITY) ? date : date + " " + of(time.toLocalTime(), type);
    }

    static String of(Instant time, SqlType type) {
        if (time.equals(Instant.MIN) || time.equals(Instant.MAX)) {
            return infinity(time.getEpochSecond());
        }
        return of(LocalDateTime.ofInstant(time, ZoneOffset.UTC), type) + "+00";
    }

    @SuppressWarnings("JavaPeriodGetDays") // beside its months
    static String of(Interval interval, SqlType type) {
        Duration time = interval.time();
        requireHeld(time.toNanosPart(), time, type);
        return interval.period().toTotalMonths() + " months "
                + interval.period().getDays() + " days " + time.toSeconds() + " seconds " + time.toNanosPart() / 1000
                + " microseconds";
    }

    /** Whether it is a time that microseconds do not hold. */
    static boolean hasNanos(Object value) {
        return value instanceof TemporalAccessor time
                && time.isSupported(ChronoField.NANO_OF_SECOND)
                && time.get(ChronoField.NANO_OF_SECOND) % 1000 != 0
                && !value.equals(Instant.MAX)
                && !value.equals(LocalDateTime.MAX);
    }

    private static String infinity(long sign) {
        return sign < 0 ? "-" + INFINITY : INFINITY;
    }

    private static void requireHeld(int nanos, Object value, SqlType type) {
        if (nanos % 1000 != 0 && !type.text().endsWith("_NS")) {
            throw new TableException(
                    value + " has nanoseconds, which " + type + " does not hold; use truncatedTo(ChronoUnit.MICROS)");
        }
    }
}

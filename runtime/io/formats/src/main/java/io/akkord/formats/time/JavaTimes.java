package io.akkord.formats.time;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.function.Function;
import java.util.function.LongFunction;

/**
 * Reads single dates and times into the classes of {@code java.time}: ISO 8601, and the other forms that tables read. No column helps
 * to decide what {@code 01/02/2024} means, so such a date is refused. Each method throws a {@link DateTimeException}.
 */
public final class JavaTimes {

    private JavaTimes() {}

    public static Instant instant(String text) {
        return parse(
                text,
                Instants::parse,
                TimeParser.Kind.INSTANT,
                micros -> Instant.EPOCH.plus(micros, ChronoUnit.MICROS));
    }

    public static LocalDate date(String text) {
        return parse(
                text, LocalDate::parse, TimeParser.Kind.DATE, micros -> LocalDate.ofEpochDay(micros / TimeParser.DAY));
    }

    public static LocalTime time(String text) {
        return parse(text, LocalTime::parse, TimeParser.Kind.TIME, micros -> LocalTime.ofNanoOfDay(1000 * micros));
    }

    public static LocalDateTime dateTime(String text) {
        return parse(
                text,
                LocalDateTime::parse,
                TimeParser.Kind.TIMESTAMP,
                micros -> LocalDate.EPOCH.atStartOfDay().plus(micros, ChronoUnit.MICROS));
    }

    private static <T> T parse(String text, Function<String, T> iso, TimeParser.Kind kind, LongFunction<T> ofMicros) {
        try {
            return iso.apply(text);
        } catch (DateTimeParseException notIso) {
            byte[] bytes = text.getBytes(UTF_8);
            long dayFirst = new TimeParser(kind, TimeParser.DateOrder.DAY_FIRST, true).micros(bytes, 0, bytes.length);
            long monthFirst =
                    new TimeParser(kind, TimeParser.DateOrder.MONTH_FIRST, true).micros(bytes, 0, bytes.length);
            if (dayFirst == TimeParser.INVALID && monthFirst == TimeParser.INVALID) {
                throw notIso;
            }
            if (dayFirst != TimeParser.INVALID
                    && monthFirst != TimeParser.INVALID
                    && new TimeParser(kind, TimeParser.DateOrder.UNKNOWN, true).micros(bytes, 0, bytes.length)
                            == TimeParser.INVALID) {
                throw new DateTimeException("may have the day before the month, or the month before the day", notIso);
            }
            return ofMicros.apply(dayFirst == TimeParser.INVALID ? monthFirst : dayFirst);
        }
    }
}

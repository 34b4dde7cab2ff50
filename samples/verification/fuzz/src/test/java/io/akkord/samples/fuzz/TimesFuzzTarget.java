package io.akkord.samples.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.formats.time.JavaTimes;
import io.akkord.formats.time.TimeParser;
import io.akkord.formats.time.TimeParser.DateOrder;
import io.akkord.formats.time.TimeParser.Kind;
import java.text.ParsePosition;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoUnit;
import java.time.temporal.Temporal;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/** An input is the text of a date or a time. Where {@code java.time} reads it too, both must give the same value. */
final class TimesFuzzTarget implements FuzzTarget {

    private record Spelling(Kind kind, DateOrder order, DateTimeFormatter format) {
        Spelling(Kind kind, DateOrder order, String pattern) {
            this(
                    kind,
                    order,
                    new DateTimeFormatterBuilder()
                            .parseCaseInsensitive()
                            .appendPattern(pattern)
                            .toFormatter(Locale.US)
                            .withResolverStyle(ResolverStyle.STRICT));
        }
    }

    private static final List<Spelling> SPELLINGS = List.of(
            new Spelling(Kind.DATE, DateOrder.UNKNOWN, DateTimeFormatter.ISO_LOCAL_DATE),
            new Spelling(Kind.DATE, DateOrder.UNKNOWN, "d.M.uuuu"),
            new Spelling(Kind.DATE, DateOrder.DAY_FIRST, "d/M/uuuu"),
            new Spelling(Kind.DATE, DateOrder.MONTH_FIRST, "M/d/uuuu"),
            new Spelling(Kind.DATE, DateOrder.UNKNOWN, "d MMM uuuu"),
            new Spelling(Kind.DATE, DateOrder.UNKNOWN, "MMMM d, uuuu"),
            new Spelling(Kind.TIME, DateOrder.UNKNOWN, DateTimeFormatter.ISO_LOCAL_TIME),
            new Spelling(Kind.TIME, DateOrder.UNKNOWN, "h:mm[:ss] a"),
            new Spelling(Kind.TIMESTAMP, DateOrder.UNKNOWN, DateTimeFormatter.ISO_LOCAL_DATE_TIME),
            new Spelling(Kind.TIMESTAMP, DateOrder.UNKNOWN, "uuuu-MM-dd HH:mm:ss"),
            new Spelling(Kind.TIMESTAMP, DateOrder.MONTH_FIRST, "M/d/uuuu, h:mm a"),
            new Spelling(Kind.INSTANT, DateOrder.UNKNOWN, DateTimeFormatter.ISO_OFFSET_DATE_TIME),
            new Spelling(Kind.INSTANT, DateOrder.UNKNOWN, "uuuu/M/d H:mm:ss xx"));

    private static final OffsetDateTime SAMPLE = OffsetDateTime.parse("2024-02-29T23:05:09.12-03:30");

    @Override
    public List<byte[]> seeds() {
        return List.of(SAMPLE, SAMPLE.withOffsetSameLocal(ZoneOffset.UTC)).stream()
                .flatMap(time -> SPELLINGS.stream().map(spelling -> spelling.format.format(time)))
                .map(text -> text.getBytes(UTF_8))
                .toList();
    }

    @Override
    public boolean accepts(byte[] input) throws Exception {
        String text = new String(input, UTF_8);
        for (Spelling spelling : SPELLINGS) {
            requireSameMicros(spelling, input, text);
        }
        return agrees(text, JavaTimes::instant, Instant::parse)
                | agrees(text, JavaTimes::date, LocalDate::parse)
                | agrees(text, JavaTimes::time, LocalTime::parse)
                | agrees(text, JavaTimes::dateTime, LocalDateTime::parse);
    }

    private static boolean agrees(String text, Function<String, ?> parser, Function<String, ?> oracle)
            throws Exception {
        Outcome<?> own = Outcome.of(() -> parser.apply(text), DateTimeException.class);
        try {
            assertThat(own.value()).isEqualTo(oracle.apply(text));
        } catch (DateTimeException notIso) {
            // Akkord reads more spellings than the oracle.
        }
        return own.isAccepted();
    }

    private static void requireSameMicros(Spelling spelling, byte[] input, String text) {
        TimeParser parser = new TimeParser(spelling.kind, spelling.order, true);
        long micros = parser.micros(input, 0, input.length);
        byte[] padded = ("1" + "\0".repeat(input.length) + "1").getBytes(UTF_8);
        System.arraycopy(input, 0, padded, 1, input.length);
        assertThat(parser.micros(padded, 1, 1 + input.length))
                .as("the bytes around a cell do not matter")
                .isEqualTo(micros);
        ParsePosition end = new ParsePosition(0);
        if (micros != TimeParser.INVALID
                && spelling.format.parseUnresolved(text, end) != null
                && end.getIndex() == text.length()) {
            assertThat(valueOf(spelling.kind, micros)).as(text).isEqualTo(byOracle(spelling, text));
        }
    }

    private static Temporal valueOf(Kind kind, long micros) {
        LocalDateTime time = LocalDate.EPOCH.atStartOfDay().plus(micros, ChronoUnit.MICROS);
        return switch (kind) {
            case DATE -> time.toLocalDate();
            case TIME -> LocalTime.ofNanoOfDay(1000 * micros);
            case TIMESTAMP -> time;
            case INSTANT -> time.toInstant(ZoneOffset.UTC);
        };
    }

    /** Throws if the text has the form of the spelling, but names a time that does not exist. */
    private static Temporal byOracle(Spelling spelling, String text) {
        return switch (spelling.kind) {
            case DATE -> LocalDate.parse(text, spelling.format);
            case TIME -> LocalTime.parse(text, spelling.format);
            case TIMESTAMP -> LocalDateTime.parse(text, spelling.format);
            case INSTANT -> OffsetDateTime.parse(text, spelling.format).toInstant();
        };
    }
}

package io.akkord.table.internal.scan;

import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A constant or a statistic, in a form that is ordered as the engine orders it. Dates and timestamps are seconds since 1970, and
 * booleans are 0 and 1, so that widening a type does not change a value.
 *
 * @param number zero for a text
 * @param bytes a character for each byte of a text's UTF-8; empty for a number
 */
public record Value(BigDecimal number, String bytes) implements Comparable<Value> {
    public static final long SECONDS_A_DAY = 86_400;

    private static final Pattern EXACT =
            Pattern.compile("U?(?:TINY|SMALL|BIG|HUGE)INT|U?INTEGER|DECIMAL\\(\\d+,(\\d+)\\)");
    private static final Pattern TIME = Pattern.compile(
            "(\\d{4}-\\d\\d-\\d\\d)(?:[ T](\\d\\d:\\d\\d:\\d\\d(?:\\.\\d{1,9})?)(Z|[-+]\\d\\d(?::\\d\\d)?)?)?");

    /** The decimal places of a second that each type keeps. */
    private static final Map<String, Integer> TIME_SCALES = Map.of(
            "DATE",
            -1,
            "TIMESTAMP_S",
            0,
            "TIMESTAMP_MS",
            3,
            "TIMESTAMP",
            6,
            "TIMESTAMP WITH TIME ZONE",
            6,
            "TIMESTAMP_NS",
            9,
            "TIMESTAMPTZ_NS",
            9);

    public static Value of(BigDecimal number) {
        return new Value(number, "");
    }

    /** Returns nothing for NaN and the infinities. */
    public static Optional<Value> of(double number) {
        return Double.isFinite(number) ? Optional.of(of(new BigDecimal(number))) : Optional.empty();
    }

    public static Value ofUtf8(ByteBuffer text) {
        return new Value(
                BigDecimal.ZERO, StandardCharsets.ISO_8859_1.decode(text).toString());
    }

    /** Returns what the engine would make of a text, or nothing if that is not certain. */
    public static Optional<Value> parse(String type, String text) {
        try {
            return switch (type) {
                case "VARCHAR" -> Optional.of(ofUtf8(StandardCharsets.UTF_8.encode(text)));
                case "BOOLEAN" -> text.matches("true|false") ? of(text.equals("true") ? 1 : 0) : Optional.empty();
                case "FLOAT" -> of(Float.parseFloat(text));
                case "DOUBLE" -> of(Double.parseDouble(text));
                default ->
                    isTime(type)
                            ? time(type, text)
                            : scale(type).map(scale -> of(new BigDecimal(text).setScale(scale)));
            };
        } catch (NumberFormatException | ArithmeticException | DateTimeException unknown) {
            return Optional.empty();
        }
    }

    private static Optional<Value> time(String type, String text) {
        Matcher parts = TIME.matcher(text);
        if (!parts.matches() || (type.equals("DATE") && parts.group(2) != null)) {
            return Optional.empty();
        }
        ZoneOffset offset = ZoneOffset.of(Objects.requireNonNullElse(parts.group(3), "Z"));
        if (!offset.equals(ZoneOffset.UTC) && !isInstant(type)) {
            return Optional.empty();
        }
        Instant time = LocalDate.parse(parts.group(1))
                .atTime(LocalTime.parse(Objects.requireNonNullElse(parts.group(2), "00:00")))
                .toInstant(offset);
        return Optional.of(of(BigDecimal.valueOf(time.getEpochSecond())
                .add(BigDecimal.valueOf(time.getNano(), 9))
                .setScale(TIME_SCALES.getOrDefault(type, 0))));
    }

    public static boolean isTime(String type) {
        return TIME_SCALES.containsKey(type);
    }

    public static boolean isFloating(String type) {
        return type.equals("FLOAT") || type.equals("DOUBLE");
    }

    /** Returns the decimal places of an integer or decimal type. */
    public static Optional<Integer> scale(String type) {
        Matcher exact = EXACT.matcher(type);
        return exact.matches()
                ? Optional.of(Integer.valueOf(Objects.requireNonNullElse(exact.group(1), "0")))
                : Optional.empty();
    }

    public static boolean isInstant(String type) {
        return isTime(type) && type.contains("Z");
    }

    /** Whether a cast converts between instants and local times. */
    public static boolean castUsesTimeZone(String from, String to) {
        return isTime(from) && isTime(to) && isInstant(from) != isInstant(to);
    }

    /** Whether a cast in UTC either keeps a value or fails. */
    public static boolean survivesCast(String from, String to) {
        if (isTime(from) && isTime(to)) {
            return TIME_SCALES.getOrDefault(from, 0) <= TIME_SCALES.getOrDefault(to, 0);
        }
        return from.equals(to)
                || (to.equals("DOUBLE") && from.matches("FLOAT|U?(TINYINT|SMALLINT|INTEGER)"))
                || scale(from).orElse(Integer.MAX_VALUE) <= scale(to).orElse(-1);
    }

    public Value plus(BigDecimal amount) {
        return of(number.add(amount));
    }

    /** Returns a value above every text that begins with this one. It is not valid UTF-8. */
    public Value aboveExtensions() {
        return new Value(number, bytes + (char) 0xff);
    }

    public String asText() {
        return new String(bytes.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
    }

    public Instant asInstant() {
        return Instant.ofEpochSecond(
                number.longValue(),
                number.remainder(BigDecimal.ONE).movePointRight(9).longValue());
    }

    @Override
    public int compareTo(Value other) {
        int byNumber = number.compareTo(other.number);
        return byNumber != 0 ? byNumber : bytes.compareTo(other.bytes);
    }
}

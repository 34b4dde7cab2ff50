package io.akkord.learn.internal.convert;

import io.akkord.formats.time.TimeParser;
import io.akkord.learn.data.LearnException;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.source.cell.Cells;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the value that a single text spells, without looking at other rows. */
final class TextValues {

    private static final Pattern NUMBER = Pattern.compile("[-+]?(\\d++\\.?\\d*+|\\.\\d++)([eE][-+]?\\d{1,3})?");

    private TextValues() {}

    static boolean isMissing(String text) {
        return text.isEmpty() || Cells.isNullWord(text);
    }

    static Optional<Boolean> truth(String text) {
        if (text.equalsIgnoreCase("true") || text.equalsIgnoreCase("yes")) {
            return Optional.of(true);
        }
        return text.equalsIgnoreCase("false") || text.equalsIgnoreCase("no") ? Optional.of(false) : Optional.empty();
    }

    /** Returns the number, or 1 or 0 for a boolean. */
    static Optional<BigDecimal> number(String text) {
        return NUMBER.matcher(text).matches()
                ? Optional.of(new BigDecimal(text).stripTrailingZeros())
                : truth(text).map(isTrue -> isTrue ? BigDecimal.ONE : BigDecimal.ZERO);
    }

    /** Returns the value of a feature that the model takes as a number, or as a date or time of this type. */
    static double feature(String name, String cell, Optional<String> timeType) {
        String text = cell.strip();
        if (isMissing(text) || text.equalsIgnoreCase("nan")) {
            return Double.NaN;
        }
        Optional<Double> value = timeType.isPresent()
                ? seconds(text, timeType.get())
                : number(text).map(number -> Double.valueOf(number.toString()));
        return value.orElseThrow(
                () -> new LearnException("the column " + Sql.name(name) + " contains strings, such as " + Sql.text(cell)
                        + ", but the model takes it as a " + timeType.orElse("number") + "; give it that type"));
    }

    private static Optional<Double> seconds(String text, String type) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        Stream<TimeParser.Kind> kinds = type.equals("TIME")
                ? Stream.of(TimeParser.Kind.TIME)
                : Stream.of(TimeParser.Kind.TIMESTAMP, TimeParser.Kind.INSTANT);
        return kinds.map(
                        kind -> new TimeParser(kind, TimeParser.DateOrder.UNKNOWN, true).micros(bytes, 0, bytes.length))
                .filter(micros -> micros != TimeParser.INVALID)
                .findFirst()
                .map(micros -> micros.doubleValue() / TimeParser.SECOND);
    }
}

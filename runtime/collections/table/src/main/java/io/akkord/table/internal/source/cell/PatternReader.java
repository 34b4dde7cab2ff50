package io.akkord.table.internal.source.cell;

import io.akkord.formats.time.TimeParser;
import io.akkord.table.internal.source.GivenOptions;
import io.akkord.table.internal.source.staging.ColumnBuffer;
import io.akkord.table.schema.TableException;
import java.time.DateTimeException;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads dates and timestamps by a pattern in the notation of {@code strptime}. */
final class PatternReader implements CellReader {
    private static final Pattern PART = Pattern.compile("%-?(.)|.");
    private static final int FIRST_SHORT_YEAR = 1969;

    private final CellType.Kind kind;
    private final DateTimeFormatter formatter;

    PatternReader(CellType type, String pattern) {
        kind = type.kind();
        formatter = formatter(pattern);
    }

    @Override
    public boolean read(byte[] text, int from, int to, ColumnBuffer out) {
        try {
            TemporalAccessor parsed = formatter.parse(Cells.text(text, from, to));
            boolean hasOffset = parsed.isSupported(ChronoField.OFFSET_SECONDS);
            boolean hasTime =
                    parsed.isSupported(ChronoField.HOUR_OF_AMPM) || parsed.isSupported(ChronoField.MINUTE_OF_HOUR);
            long micros = Math.multiplyExact(parsed.getLong(ChronoField.EPOCH_DAY), TimeParser.DAY)
                    + (hasTime ? parsed.getLong(ChronoField.MICRO_OF_DAY) : 0)
                    - (hasOffset ? parsed.getLong(ChronoField.OFFSET_SECONDS) * TimeParser.SECOND : 0);
            return hasOffset == (kind == CellType.Kind.INSTANT) && DateTimeReader.add(kind, micros, out);
        } catch (DateTimeException | ArithmeticException e) {
            return false;
        }
    }

    static DateTimeFormatter formatter(String pattern) {
        if (!pattern.contains("%Y") && !pattern.contains("%y")) {
            throw wrong(pattern);
        }
        DateTimeFormatterBuilder builder = new DateTimeFormatterBuilder().parseCaseInsensitive();
        // Where fields touch, as in %Y%m%d, only their widths tell them apart.
        int width = pattern.matches(".*%[YymdHIMS]%[YymdHIMS].*") ? 2 : 1;
        for (Matcher part = PART.matcher(pattern); part.find(); ) {
            String letter = Objects.requireNonNullElse(part.group(1), "%");
            switch (letter) {
                case "%" -> builder.appendLiteral(part.group().replace("%%", "%"));
                case "Y" -> builder.appendValue(ChronoField.YEAR, 4);
                case "y" -> builder.appendValueReduced(ChronoField.YEAR, 2, 2, FIRST_SHORT_YEAR);
                case "m" -> builder.appendPattern("M".repeat(width));
                case "d", "H" -> builder.appendPattern(letter.repeat(width));
                case "I" -> builder.appendPattern("h".repeat(width));
                case "M" -> builder.appendPattern("mm");
                case "S" -> builder.appendPattern("ss");
                case "f", "g" -> builder.appendFraction(ChronoField.NANO_OF_SECOND, 1, 6, false);
                case "b" -> builder.appendPattern("MMM");
                case "B" -> builder.appendPattern("MMMM");
                case "a" -> builder.appendPattern("EEE");
                case "A" -> builder.appendPattern("EEEE");
                case "p" -> builder.appendPattern("a");
                case "z" -> builder.appendPattern("[XXX][X]");
                default -> throw wrong(pattern);
            }
        }
        return builder.parseDefaulting(ChronoField.DAY_OF_MONTH, 1)
                .toFormatter(Locale.US)
                .withResolverStyle(ResolverStyle.STRICT);
    }

    private static TableException wrong(String pattern) {
        return GivenOptions.wrong(
                "date_format or timestamp_format",
                pattern,
                "made of %Y or %y, and %m %b %B %d %a %A %H %I %p %M %S %f %z");
    }
}

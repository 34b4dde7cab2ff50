package io.akkord.table.internal.source.cell;

import io.akkord.table.internal.source.GivenOptions;
import io.akkord.table.schema.Column;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What the user has said about types and notations.
 *
 * @param conventions those that hold for certain
 */
public record Typing(List<Column> types, List<Convention> conventions, String dateFormat, String timestampFormat) {
    public static final List<CellType> BOOLEANS = types("BOOLEAN");
    public static final List<CellType> NUMBERS = types("BIGINT", "DECIMAL(38,0)", "DOUBLE", "DECIMAL(38,20)");
    public static final List<CellType> DATES = types("DATE", "TIMESTAMP", "TIMESTAMPTZ", "TIME");

    /** In the order in which they are preferred. Dates are first, as their pattern may be one of digits only. */
    public static final List<CellType> ALL =
            Stream.of(BOOLEANS, DATES, NUMBERS).flatMap(List::stream).toList();

    /** Nothing is given. */
    public static final Typing OPEN = new Typing(List.of(), List.of(), "", "");

    /** @param decimalMark what the format, or its own options, have settled */
    public static Typing of(GivenOptions options, Optional<Convention> decimalMark) {
        List<String> pairs = options.list("types");
        if (pairs.size() % 2 != 0) {
            throw GivenOptions.wrong("types", pairs.toString(), "like {'zip': 'VARCHAR'}");
        }
        Optional<Convention> order = options.text("date_order", "(?i)dmy|mdy", "dmy or mdy")
                .map(given -> given.equalsIgnoreCase("dmy") ? Convention.DAY_FIRST : Convention.MONTH_FIRST);
        return new Typing(
                IntStream.range(0, pairs.size() / 2)
                        .mapToObj(i -> new Column(
                                pairs.get(2 * i),
                                CellType.of(pairs.get(2 * i + 1)).name()))
                        .toList(),
                Stream.concat(decimalMark.stream(), order.stream()).toList(),
                pattern(options, "date_format"),
                pattern(options, "timestamp_format"));
    }

    public Optional<CellType> givenType(String column) {
        return types.stream()
                .filter(given -> given.name().equalsIgnoreCase(column))
                .findFirst()
                .map(given -> CellType.of(given.type()));
    }

    /** A guess of the notation only. */
    public ColumnGuess given(CellType type) {
        return new ColumnGuess(formats(type, true).toList());
    }

    /** A guess of the first of these types that fits, or else text. */
    public ColumnGuess among(List<CellType> candidates) {
        return new ColumnGuess(
                candidates.stream().flatMap(type -> formats(type, false)).toList());
    }

    private Stream<CellFormat> formats(CellType type, boolean isGiven) {
        List<Convention> settled =
                type.conventions().stream().filter(conventions::contains).toList();
        Stream<Convention> open = Stream.concat(Stream.of(Convention.NEUTRAL), type.conventions().stream());
        Stream<CellFormat> usual = (settled.isEmpty() ? open : settled.stream())
                .map(convention -> new CellFormat(type, convention, "", isGiven));
        String pattern = switch (type.kind()) {
            case DATE -> dateFormat;
            case TIMESTAMP, INSTANT -> timestampFormat;
            default -> "";
        };
        return pattern.isEmpty()
                ? usual
                : Stream.concat(Stream.of(new CellFormat(type, Convention.NEUTRAL, pattern, isGiven)), usual);
    }

    private static String pattern(GivenOptions options, String name) {
        Optional<String> pattern = options.text(name);
        pattern.ifPresent(PatternReader::formatter);
        return pattern.orElse("");
    }

    private static List<CellType> types(String... names) {
        return Arrays.stream(names).map(CellType::of).toList();
    }
}

package io.akkord.table.internal.source.cell;

import io.akkord.table.internal.source.file.ColumnNames;
import io.akkord.table.internal.source.staging.ColumnBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How the values of a column are written.
 *
 * @param pattern of dates, as for {@code strptime}; empty for the usual forms
 * @param isGiven whether the user named the type; then {@code 007} is a number, and {@code 1} a boolean
 */
public record CellFormat(CellType type, Convention convention, String pattern, boolean isGiven) {
    public static final CellFormat TEXT = new CellFormat(CellType.VARCHAR, Convention.NEUTRAL, "", false);

    /** Text for lack of any value in the sample. Readers check that the column does not turn out to hold numbers. */
    public static final CellFormat UNSAMPLED = new CellFormat(CellType.VARCHAR, Convention.NEUTRAL, "unsampled", false);

    /** In pairs; only the first is guessed. */
    private static final List<String> BOOLEANS = List.of("false", "true", "0", "1", "f", "t", "n", "y", "no", "yes");

    public CellReader reader() {
        return switch (type.kind()) {
            case TEXT -> Cells::readText;
            case BOOLEAN -> this::readBoolean;
            case INTEGER, DECIMAL, FLOATING -> new NumberReader(this);
            case DATE, TIME, TIMESTAMP, INSTANT ->
                pattern.isEmpty() ? new DateTimeReader(this) : new PatternReader(type, pattern);
        };
    }

    /** Why its reader has refused a value, and what to do. */
    public String refusal(String column, String value) {
        if (type.kind() == CellType.Kind.TEXT) {
            return ColumnNames.quoted(value) + " is not UTF-8; specify the encoding, such as encoding = 'windows-1252'";
        }
        List<Convention> readings = conventionsOf(value).toList();
        if (readings.size() == 2) {
            return readings.getFirst().question(value);
        }
        String form = convention == Convention.NEUTRAL ? "" : " with " + convention.meaning;
        return "%s is not a valid %s%s; give %s type, as in types = {%s: 'VARCHAR'}%s"
                .formatted(
                        ColumnNames.quoted(value),
                        type.name(),
                        pattern.isEmpty() ? form : " of the form " + pattern,
                        isGiven ? "another" : "its",
                        ColumnNames.quoted(column),
                        (isGiven ? optionForForm() : ", or infer it from all rows with sample_size = -1")
                                + readings.stream()
                                        .map(order -> ", or set " + order.option)
                                        .collect(Collectors.joining()));
    }

    /** Whether a refused value is valid in a notation that neither an option nor the sample has ruled out. */
    public boolean needsConvention(String value) {
        return conventionsOf(value).findAny().isPresent();
    }

    /** What to do if an {@link #UNSAMPLED} column has values of another type than text. */
    public static String unsampledRefusal(String column, String value, String type) {
        return ("%s does not look like text, but the column is read as text because no sampled row has a value in it;"
                        + " give its type, as in types = {%s: '%s'}, or set sample_size = -1")
                .formatted(ColumnNames.quoted(value), ColumnNames.quoted(column), type);
    }

    private Stream<Convention> conventionsOf(String value) {
        if (convention != Convention.NEUTRAL) {
            return Stream.empty();
        }
        byte[] text = value.getBytes(StandardCharsets.UTF_8);
        return type.conventions().stream()
                .filter(order -> new CellFormat(type, order, pattern, isGiven)
                        .reader()
                        .read(text, 0, text.length, new ColumnBuffer()));
    }

    private String optionForForm() {
        return switch (type.kind()) {
            case DECIMAL, FLOATING -> ", or the decimal_separator";
            case DATE -> ", or the date_format";
            case TIMESTAMP, INSTANT -> ", or the timestamp_format";
            default -> "";
        };
    }

    private boolean readBoolean(byte[] text, int from, int to, ColumnBuffer out) {
        for (int i = 0; i < (isGiven ? BOOLEANS.size() : 2); i++) {
            if (Cells.isWord(text, from, to, BOOLEANS.get(i))) {
                out.addLong(i % 2);
                return true;
            }
        }
        return false;
    }
}

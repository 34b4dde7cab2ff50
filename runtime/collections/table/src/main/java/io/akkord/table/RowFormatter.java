package io.akkord.table;

import io.akkord.api.internal.TextColumns;
import io.akkord.table.internal.value.Printable;
import io.akkord.table.internal.value.SqlType;
import io.akkord.table.schema.Column;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Formats the rows of a table for people: in aligned columns, with a last line that says what is left out. */
final class RowFormatter {
    private static final int LONGEST_CELL = 60;

    private boolean hasCutCells;

    private RowFormatter() {}

    /** @param most how many of the rows are shown at most */
    static String of(List<Column> columns, List<Row> rows, int most, ZoneId zone) {
        int shown = Math.min(most, rows.size());
        RowFormatter formatter = new RowFormatter();
        String count = shown + (shown == 1 ? " row" : " rows");
        return String.join("\n", formatter.lines(columns, rows.subList(0, shown), zone))
                + "\n("
                + (shown < rows.size() ? "the first " + (shown == 1 ? "row" : count) + "; there are more" : count)
                + (formatter.hasCutCells ? "; long values are truncated" : "") + ")";
    }

    private List<String> lines(List<Column> columns, List<Row> rows, ZoneId zone) {
        List<List<String>> cells = new ArrayList<>();
        cells.add(columns.stream().map(column -> cell(column.name())).toList());
        for (Row row : rows) {
            cells.add(IntStream.range(0, columns.size())
                    .mapToObj(i -> cell(Printable.value(row.get(i), zone)))
                    .toList());
        }
        cells.add(
                1, IntStream.of(TextColumns.widths(cells)).mapToObj("-"::repeat).toList());
        List<Boolean> isNumber = columns.stream()
                .map(column -> SqlType.parse(column.type()).isNumber())
                .toList();
        return TextColumns.align(cells, isNumber::get);
    }

    private String cell(String text) {
        boolean isCut = text.codePointCount(0, text.length()) > LONGEST_CELL;
        hasCutCells |= isCut;
        return Printable.line(isCut ? text.substring(0, text.offsetByCodePoints(0, LONGEST_CELL - 3)) + "..." : text);
    }

    static String plain(@Nullable Object value) {
        return Printable.value(value, ZoneOffset.UTC);
    }
}

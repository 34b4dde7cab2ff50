package io.akkord.cluster.cli.output;

import io.akkord.api.internal.TextColumns;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Rows for people, in columns that are as wide as their widest cell. */
public final class TextTable {

    /** Before the heading of a column of figures, which are set to the right. */
    private static final String RIGHT = ">";

    private final List<String> headings;
    private final List<List<String>> rows = new ArrayList<>();

    /** A heading that begins with {@code >} is that of figures. */
    public TextTable(String... headings) {
        this.headings = List.of(headings);
        rows.add(this.headings.stream().map(each -> each.replace(RIGHT, "")).toList());
    }

    /** An empty cell is shown as a dash. */
    public void add(Object... cells) {
        rows.add(Stream.of(cells)
                .map(String::valueOf)
                .map(cell -> cell.isEmpty() ? "-" : cell)
                .toList());
    }

    @Override
    public String toString() {
        return String.join(
                System.lineSeparator(),
                TextColumns.align(rows, column -> headings.get(column).startsWith(RIGHT)));
    }
}

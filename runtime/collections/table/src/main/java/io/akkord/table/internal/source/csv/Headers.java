package io.akkord.table.internal.source.csv;

import io.akkord.table.internal.source.cell.Cells;
import io.akkord.table.internal.source.file.ColumnNames;
import io.akkord.table.internal.source.text.BadRow;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Tells titles, names and values apart. In doubt a row belongs to the table: one that does not fit is then named, not lost. */
final class Headers {
    private Headers() {}

    /** Titles are narrower than the table. They are comments, or end with an empty row, or where a row of names follows. */
    static int countTitles(Head head, boolean mayHaveHeader) {
        int titles = countNarrowTitles(head, mayHaveHeader);
        return Math.max(titles, countComments(head));
    }

    /** Comments may contain the separator. A header such as {@code # x,y} and data such as {@code #fff,white} are none. */
    private static int countComments(Head head) {
        List<Head.Row> rows = head.rows();
        int count = (int) rows.stream()
                .takeWhile(row -> row.cell(0).startsWith("#") && !row.isQuoted(0))
                .count();
        if (count == 0 || count + 1 >= rows.size()) {
            return 0;
        }
        List<Head.Row> table = rows.subList(count, rows.size());
        Head.Row last = rows.get(count - 1);
        boolean fits = table.stream().anyMatch(row -> row.width() == last.width());
        boolean isLikeHeader =
                count == 1 && fits && last.width() > 1 && last.filled() == last.width() && !last.isPadded();
        boolean isProse = last.cell(0).matches("#+ .*|##.*") && !isLikeHeader;
        return (isProse && hasWordsAboveValues(table)) || (!fits && last.width() == 1) ? count : 0;
    }

    private static int countNarrowTitles(Head head, boolean mayHaveHeader) {
        List<Head.Row> rows = head.rows();
        int width = head.usualWidth();
        long mostFilled = 0;
        int widest = 0;
        boolean areComments = true;
        for (int i = 1; i < rows.size(); i++) {
            Head.Row above = rows.get(i - 1);
            Head.Row row = rows.get(i);
            mostFilled = Math.max(mostFilled, above.filled());
            widest = Math.max(widest, above.width());
            areComments &= above.cell(0).startsWith("#") && above.width() < width;
            if (row.filled() > mostFilled && row.width() >= width && (row.filled() <= width || mostFilled < width)) {
                boolean isSetOff = row.number() > above.number() + 1
                        && (widest < width || (mostFilled == 1 && !(hasOnlyValues(above) && hasOnlyValues(row))));
                boolean isSparse = mostFilled <= Math.max(2, width / 2);
                boolean isCaption = mostFilled == 1 && width > 2 && row.filled() == width && hasOnlyWords(row);
                if ((mayHaveHeader && isCaption)
                        || ((isSetOff || areComments) && 2 * row.filled() > width)
                        || (mayHaveHeader && isSparse && hasWordsAboveValues(rows.subList(i, rows.size())))) {
                    return i;
                }
            }
        }
        return 0;
    }

    /**
     * The first row has names, unless it has values wherever the others do.
     *
     * @throws BadRow if that cannot be decided
     */
    static boolean startsWithNames(List<Head.Row> table, boolean hasRowOfNulls) {
        Head.Row first = table.getFirst();
        if (table.size() == 1) {
            return !first.cells().stream().allMatch(Cells::looksLikeValue)
                    || areNumberedBesideIndex(table)
                    || (hasRowOfNulls && Quoting.marksNumeralsAsNames(first));
        }
        List<Integer> aboveValues = valueColumns(table)
                .filter(column -> !isMissing(first.cell(column)))
                .boxed()
                .toList();
        return aboveValues.isEmpty()
                || !aboveValues.stream().map(first::cell).allMatch(Cells::looksLikeValue)
                || areNumberedBesideIndex(table)
                || Quoting.setsFirstRowApart(table)
                || new NumeralHeader(table, aboveValues).isHeader();
    }

    /**
     * R writes no name above its row names, so all rows have one cell more than the header. Between commas or semicolons
     * that may also be a separator inside a value, so there the names must be quoted, as R does by default.
     */
    static boolean hasRowNames(List<Head.Row> table, Dialect dialect) {
        Head.Row first = table.getFirst();
        List<Head.Row> rows = table.subList(1, table.size());
        boolean isQuoted = first.isAllQuoted() && rows.stream().allMatch(row -> row.isQuoted(0));
        return (isQuoted || (first.width() > 1 && Character.isWhitespace(dialect.separator())))
                && first.filled() == first.width()
                && rows.stream().allMatch(row -> row.width() == first.width() + 1)
                && rows.stream().anyMatch(row -> !row.cell(first.width()).isEmpty())
                && rows.stream().map(row -> row.cell(0)).distinct().count() == rows.size();
    }

    /** One word above rows like {@code Drama|War} is no title if the supposed names come again as values. */
    static void requireNoColumnOfLists(List<Head.Row> rows) {
        Head.Row title = rows.get(0);
        Head.Row names = rows.get(1);
        if (title.width() == 1
                && title.cell(0).matches("\\w+")
                && names.number() == title.number() + 1
                && names.width() > 1
                && valueColumns(rows).findAny().isEmpty()
                && rows.stream()
                        .skip(2)
                        .anyMatch(row -> !row.cells().equals(names.cells())
                                && row.cells().stream()
                                        .anyMatch(cell ->
                                                !cell.isEmpty() && names.cells().contains(cell)))) {
            throw new BadRow(
                    BadRow.Kind.FATAL,
                    title.number(),
                    ColumnNames.quoted(title.cell(0))
                            + " may name one column of lists or be a title; set delim = ',' for one column, or skip = "
                            + title.number());
        }
    }

    static boolean hasWordsAboveValues(List<Head.Row> table) {
        Head.Row first = table.getFirst();
        return 2 * first.filled() > first.width()
                && hasOnlyWords(first)
                && valueColumns(table).anyMatch(column -> !isMissing(first.cell(column)));
    }

    private static boolean hasOnlyValues(Head.Row row) {
        return row.cells().stream().allMatch(cell -> cell.isEmpty() || Cells.looksLikeValue(cell));
    }

    private static boolean hasOnlyWords(Head.Row row) {
        return row.cells().stream().noneMatch(Cells::looksLikeValue);
    }

    /** As in {@code ,0,1,2}, which pandas writes above a matrix or a series. */
    private static boolean areNumberedBesideIndex(List<Head.Row> table) {
        Head.Row first = table.getFirst();
        return (first.width() > 2
                        || table.stream().skip(1).noneMatch(row -> row.cell(0).isEmpty()))
                && first.cell(0).isEmpty()
                && IntStream.range(1, first.width()).allMatch(i -> first.cell(i).equals(String.valueOf(i - 1)));
    }

    /** The columns that below the first row have mostly numbers or dates. */
    private static IntStream valueColumns(List<Head.Row> table) {
        return IntStream.range(0, table.getFirst().width())
                .filter(column -> valuesBelowFirstRow(table, column)
                                .mapToInt(cell -> Cells.looksLikeValue(cell) ? 1 : -1)
                                .sum()
                        > 0);
    }

    static Stream<String> valuesBelowFirstRow(List<Head.Row> table, int column) {
        return table.stream().skip(1).map(row -> row.cell(column)).filter(cell -> !isMissing(cell));
    }

    static boolean isMissing(String cell) {
        return cell.isEmpty() || Cells.isNullWord(cell);
    }
}

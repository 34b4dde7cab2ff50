package io.akkord.table.internal.source.csv;

import io.akkord.table.internal.source.cell.Cells;
import io.akkord.table.internal.source.file.ColumnNames;
import io.akkord.table.internal.source.text.BadRow;
import io.akkord.table.internal.source.text.TextFile;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Describes where the table lies in one CSV file.
 *
 * @param titles the rows above it that were guessed to be no part of it
 * @param rowsAboveData with the header
 * @param firstRowEnd an offset at or after the end of its first row
 * @param names none if the file is empty
 * @param madeUp those of the names that stand for missing or repeated ones in the header
 * @param maxCells how many a row may have; those after the named ones are empty
 * @param quotesNulls whether an empty pair of quotes is no empty text, but null
 * @param table the first rows, from the header on
 */
record CsvLayout(
        Dialect dialect,
        List<Head.Row> titles,
        boolean hasHeader,
        long rowsAboveData,
        long firstRowEnd,
        List<String> names,
        List<String> madeUp,
        int maxCells,
        boolean quotesNulls,
        boolean hasRowNames,
        Quoting quoting,
        List<Head.Row> table) {
    private static final int BYTE_ORDER_MARK = 3;

    static CsvLayout of(TextFile file, CsvSettings settings) throws IOException {
        try {
            return of(Head.of(file, settings), settings);
        } catch (BadRow bad) {
            throw bad.in(file, 0);
        }
    }

    static CsvLayout of(Head head, CsvSettings settings) {
        if (head.failure().isPresent()) {
            throw head.failure().get();
        }
        if (head.rows().isEmpty()) {
            return new CsvLayout(
                    head.dialect(),
                    List.of(),
                    false,
                    Long.MAX_VALUE,
                    Long.MAX_VALUE,
                    List.of(),
                    List.of(),
                    0,
                    false,
                    false,
                    Quoting.USUAL,
                    List.of());
        }
        boolean mayHaveHeader = settings.header().orElse(true);
        int titles = settings.skip().isEmpty() && (mayHaveHeader || settings.hasTitles())
                ? Headers.countTitles(head, mayHaveHeader)
                : 0;
        if (titles == 1
                && settings.dialect().separator() == Dialect.NONE
                && head.dialect().separator() != ',') {
            Headers.requireNoColumnOfLists(head.rows());
        }
        List<Head.Row> table = head.rows().subList(titles, head.rows().size());
        Head.Row first = table.getFirst();
        boolean hasRowNames = mayHaveHeader && settings.names().isEmpty() && Headers.hasRowNames(table, head.dialect());
        boolean hasHeader =
                hasRowNames || settings.header().orElseGet(() -> Headers.startsWithNames(table, head.hasRowOfNulls()));
        Quoting quoting = hasHeader && !hasRowNames && first.number() == 1 ? Quoting.of(table) : Quoting.USUAL;
        int width = hasHeader
                ? usedWidth(table)
                : settings.skipsBadRows() && !settings.nullPadding() ? commonWidth(table, head) : first.width();
        List<String> inFile = !hasHeader ? List.of() : quoting == Quoting.USUAL ? first.cells() : first.written();
        List<String> names = IntStream.range(
                        hasRowNames ? -1 : 0, Math.max(settings.names().size(), width))
                .mapToObj(i -> name(i < settings.names().size() ? settings.names() : inFile, i))
                .toList();
        List<String> unique = ColumnNames.unique(names);
        Set<String> written = Set.copyOf(names);
        long aboveTable = titles > 0 ? first.number() - 1 : head.skipped();
        return new CsvLayout(
                head.dialect(),
                head.rows().subList(0, titles),
                hasHeader,
                hasHeader ? first.number() : aboveTable,
                first.end() + BYTE_ORDER_MARK,
                unique,
                unique.stream()
                        .filter(name -> hasHeader && !written.contains(name))
                        .toList(),
                Math.max(names.size(), Math.max(first.width(), head.usualWidth())),
                settings.quotedNulls().orElseGet(() -> quoting == Quoting.USUAL && quotesEvenNumbers(table)),
                hasRowNames,
                quoting,
                table);
    }

    /** Whether the first rows leave it open that the file uses quotes at all. */
    boolean mayHaveStrayQuotes() {
        return quoting == Quoting.USUAL
                && (!hasHeader || table.getFirst().quoted().isEmpty())
                && (dialect.separator() == '\t'
                        || table.stream().filter(row -> !row.quoted().isEmpty()).count() <= 1);
    }

    /** Where bad rows are expected, the first row may be one of them. */
    private static int commonWidth(List<Head.Row> table, Head head) {
        int usual = head.usualWidth();
        return 2 * table.stream().filter(row -> row.width() == usual).count() > table.size()
                ? usual
                : table.getFirst().width();
    }

    /** Who quotes only texts can write null without quotes. */
    private static boolean quotesEvenNumbers(List<Head.Row> table) {
        return table.stream().allMatch(Head.Row::isAllQuoted)
                && table.stream().flatMap(row -> row.cells().stream()).anyMatch(Cells::looksLikeValue);
    }

    private static String name(List<String> names, int column) {
        return column >= 0 && column < names.size() ? names.get(column).replace("\0", "") : "";
    }

    /** Without the columns at the right that have neither a name nor a value. */
    private static int usedWidth(List<Head.Row> table) {
        return IntStream.range(0, table.getFirst().width())
                        .filter(column ->
                                table.stream().anyMatch(row -> !row.cell(column).isEmpty()))
                        .max()
                        .orElseThrow()
                + 1;
    }
}

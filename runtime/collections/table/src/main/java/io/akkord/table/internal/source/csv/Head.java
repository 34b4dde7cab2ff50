package io.akkord.table.internal.source.csv;

import io.akkord.storage.internal.StorageAccess;
import io.akkord.table.internal.source.file.ColumnNames;
import io.akkord.table.internal.source.text.BadRow;
import io.akkord.table.internal.source.text.SkipListener;
import io.akkord.table.internal.source.text.TextFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The first rows of a file that are not empty, as one dialect splits them.
 *
 * @param hasRowOfNulls whether an empty row has as many cells as the first row above it
 * @param failure what ended them early
 */
record Head(
        Dialect dialect,
        int skipped,
        List<Row> rows,
        boolean hasRowOfNulls,
        Optional<BadRow> failure,
        boolean isTooWide) {
    static final int ROWS = 64;
    private static final int MOST_BAD_ROWS = 1_000;
    private static final int BYTES = 1 << 20;

    /** Of two that fit equally well, the first is less likely to be part of a value. */
    private static final String SEPARATORS = "\t;|,";

    private static final Pattern ANNOUNCED = Pattern.compile("\"?sep=([\\p{Punct}\t ])\"?\\1*[\r\n]");

    /** How R's {@code write.table} begins by default. */
    private static final Pattern NAMES_BETWEEN_SPACES = Pattern.compile("\"[^\"\r\n]++\"( \"[^\"\r\n]++\")++[\r\n]");

    /**
     * @param end offset after it
     * @param written the cells with the spaces inside their quotes
     * @param isPadded whether this row or an earlier one had spaces around a cell
     */
    record Row(long number, long end, List<String> cells, List<String> written, BitSet quoted, boolean isPadded) {
        static Row of(CsvScanner scanner) {
            List<String> written =
                    IntStream.range(0, scanner.cells()).mapToObj(scanner::text).toList();
            BitSet quoted = new BitSet();
            IntStream.range(0, scanner.cells()).filter(scanner::isQuoted).forEach(quoted::set);
            return new Row(
                    scanner.row(),
                    scanner.offset(),
                    written.stream().map(String::strip).toList(),
                    written,
                    quoted,
                    scanner.hasTrimmed());
        }

        boolean isQuoted(int column) {
            return quoted.get(column);
        }

        boolean isAllQuoted() {
            return quoted.cardinality() == width();
        }

        int width() {
            return cells.size();
        }

        String cell(int column) {
            return column < width() ? cells.get(column) : "";
        }

        long filled() {
            return cells.stream().filter(cell -> !cell.isEmpty()).count();
        }
    }

    /** With the separator that is given, or announced as Excel does it, or that gives most rows the same number of cells. */
    static Head of(TextFile file, CsvSettings settings) throws IOException {
        return of(file::open, file.head(), file.stored().name(), settings);
    }

    /** @param text the first characters of the file */
    static Head of(CsvOutput.Bytes file, String text, String name, CsvSettings settings) throws IOException {
        Matcher announced = ANNOUNCED.matcher(text);
        int skip = Math.max(settings.skip().orElse(0), announced.lookingAt() ? 1 : 0);
        Dialect given = settings.dialect();
        if (given.separator() != Dialect.NONE) {
            return read(file, given, settings.skipsBadRows(), skip);
        }
        if (announced.lookingAt()) {
            return read(file, given.withSeparator(announced.group(1).charAt(0)), settings.skipsBadRows(), skip);
        }
        if (given.quote() == '"'
                && skip == 0
                && NAMES_BETWEEN_SPACES.matcher(text).lookingAt()) {
            return read(file, given.withSeparator(' '), settings.skipsBadRows(), skip);
        }
        char usual = StorageAccess.INSTANCE.withoutEnding(name).matches("(?i).*\\.(tsv|tab)") ? '\t' : ',';
        List<Head> heads = new ArrayList<>();
        for (int i = 0; i < SEPARATORS.length(); i++) {
            char separator = SEPARATORS.charAt(i);
            if (separator == usual || text.indexOf(separator) >= 0) {
                heads.add(read(file, given.withSeparator(separator), settings.skipsBadRows(), skip));
            }
        }
        return Collections.max(
                heads,
                Comparator.comparingLong(Head::score)
                        .thenComparing(Head::isTooWide)
                        .thenComparing(head -> head.score() == 0 && head.dialect.separator() == usual));
    }

    static boolean needsMore(int rows, long bytes) {
        return rows < ROWS && (rows < 2 || bytes < BYTES);
    }

    /** The most frequent number of cells among the rows that have several. */
    int usualWidth() {
        return rows.stream()
                .filter(row -> row.width() > 1)
                .collect(Collectors.groupingBy(Row::width, Collectors.counting()))
                .entrySet()
                .stream()
                .max(Map.Entry.<Integer, Long>comparingByValue().thenComparing(Map.Entry.comparingByKey()))
                .map(Map.Entry::getKey)
                .orElse(1);
    }

    /** A separator that only a few rows have is part of their text. */
    private long score() {
        int width = usualWidth();
        long alike = rows.stream().filter(row -> row.width() == width).count();
        if (width == 1) {
            return 0;
        }
        if (rows.getFirst().width() > 1) {
            return alike + rows.stream().filter(row -> row.width() > 1).count();
        }
        return alike >= 2
                        && 2 * alike
                                > rows.stream()
                                        .dropWhile(row -> row.width() == 1)
                                        .count()
                ? 2 * alike
                : 0;
    }

    private static Head read(CsvOutput.Bytes file, Dialect dialect, boolean skipsBadRows, int skip) throws IOException {
        List<Row> rows = new ArrayList<>();
        boolean hasRowOfNulls = false;
        CsvScanner scanner = new CsvScanner(file.open(), dialect, skipsBadRows);
        try (scanner) {
            int badRows = 0;
            while (needsMore(rows.size(), scanner.offset()) && badRows < MOST_BAD_ROWS) {
                try {
                    if (!scanner.next()) {
                        break;
                    }
                    Row row = Row.of(scanner);
                    if (row.number > skip && row.filled() > 0) {
                        rows.add(row);
                    } else if (!rows.isEmpty()) {
                        hasRowOfNulls |= row.width() == rows.getFirst().width();
                    }
                } catch (BadRow bad) {
                    if (!skipsBadRows) {
                        throw bad;
                    }
                    if (rows.isEmpty() && scanner.row() >= skip) {
                        throw bad.fatal("the first row may be the header, so only skip leaves it out");
                    }
                    scanner.skipLine(bad, SkipListener.NONE);
                    badRows += rows.isEmpty() ? 0 : 1;
                }
            }
            return new Head(dialect, skip, rows, hasRowOfNulls, Optional.empty(), false);
        } catch (BadRow bad) {
            return new Head(dialect, skip, rows, hasRowOfNulls, Optional.of(bad), scanner.cells() == ColumnNames.LIMIT);
        }
    }
}

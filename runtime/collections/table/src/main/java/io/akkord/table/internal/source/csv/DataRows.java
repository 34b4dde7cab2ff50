package io.akkord.table.internal.source.csv;

import io.akkord.table.internal.source.cell.Cells;
import io.akkord.table.internal.source.file.ColumnNames;
import io.akkord.table.internal.source.text.BadRow;
import io.akkord.table.internal.source.text.SkipListener;
import io.akkord.table.internal.source.text.TextFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.regex.Pattern;

/** The rows of a range of a file that hold data, each with the right number of cells. */
final class DataRows implements Closeable {
    private final CsvScanner scanner;
    private final CsvSettings settings;
    private final CsvLayout layout;
    private final boolean skipsBadRows;
    private final Pattern delimiter;
    private final boolean doubtsQuotes;
    private final int width;
    private final long rowsAbove;
    private final byte[][] nulls;
    private SkipListener listener = SkipListener.NONE;
    private long firstRowOfNulls;
    private long left = Long.MAX_VALUE;
    private long firstEmptyRow;

    DataRows(TextFile file, CsvSettings settings, CsvLayout layout, long from, long to) throws IOException {
        this.skipsBadRows = settings.skipsBadRows();
        this.delimiter = Pattern.compile(layout.dialect().between(), Pattern.LITERAL);
        this.doubtsQuotes = !settings.trustsQuotes() && layout.mayHaveStrayQuotes();
        this.settings = settings;
        this.layout = layout;
        this.width = layout.names().size();
        this.rowsAbove = from == 0 ? layout.rowsAboveData() : 0;
        this.nulls = settings.nulls().stream()
                .map(text -> text.getBytes(StandardCharsets.UTF_8))
                .toArray(byte[][]::new);
        if (settings.skipFooter().orElse(0) > 0) {
            left = count(file) - settings.skipFooter().get();
        }
        this.scanner = new CsvScanner(file.open(from, to), layout.dialect(), skipsBadRows);
    }

    /** Has the cells of the present row. */
    CsvScanner scanner() {
        return scanner;
    }

    void onSkip(SkipListener other) {
        listener = other;
    }

    boolean next() throws IOException {
        while (left > 0) {
            try {
                if (!scanner.next()) {
                    return false;
                }
            } catch (BadRow bad) {
                boolean isData = scanner.row() >= rowsAbove;
                scanner.skipLine(skippable(bad), isData ? listener : SkipListener.NONE);
                left -= isData ? 1 : 0;
                continue;
            }
            if (scanner.row() > rowsAbove
                    && scanner.cells() > 0
                    && (isEmptyFrom(0, scanner) ? keepsEmptyRow() : accepts())) {
                return true;
            }
        }
        return false;
    }

    /** Skips the present row if bad rows are skipped, and else throws the cause. */
    void reject(BadRow cause) throws IOException {
        boolean isComment = !scanner.isQuoted(0) && scanner.text(0).startsWith("#") && cause.canBeSkipped();
        listener.skipped(
                skippable(
                        isComment
                                ? cause.withProblem("if lines like this are comments, set comment = '#'; otherwise "
                                        + cause.getMessage())
                                : cause),
                scanner.rowText());
    }

    private BadRow skippable(BadRow bad) {
        if (!skipsBadRows || !bad.canBeSkipped()) {
            throw bad;
        }
        return bad;
    }

    private boolean accepts() throws IOException {
        left--;
        if (scanner.cells() != width) {
            try {
                requireHarmless(scanner.cells());
            } catch (BadRow bad) {
                reject(bad);
                return false;
            }
        } else if (scanner.spansLinesWithoutEscapes() && doubtsQuotes && Quoting.mayBeStray(scanner, delimiter)) {
            throw new BadRow(
                    BadRow.Kind.FATAL,
                    scanner.row(),
                    "two quotes join lines that look like rows of their own;"
                            + " set quote = '' if quotes are just text, or strict_mode = true if this is one cell");
        }
        return true;
    }

    private boolean keepsEmptyRow() {
        if (settings.keepsEmptyRows()) {
            return true;
        }
        if ((!settings.skipsRowsOfNulls() || layout.quoting() != Quoting.USUAL) && scanner.cells() == width) {
            firstRowOfNulls = firstRowOfNulls == 0 ? scanner.row() : firstRowOfNulls;
            return true;
        }
        firstEmptyRow = firstEmptyRow == 0 ? scanner.row() : firstEmptyRow;
        return false;
    }

    /** The first empty row that was kept although no option asks for that; 0 if there was none. */
    long firstRowOfNulls() {
        return firstRowOfNulls;
    }

    /** Whether a cell is null whatever its type. */
    boolean isNull(int cell) {
        if (cell >= scanner.cells() || isEmpty(cell, scanner)) {
            return true;
        }
        for (byte[] text : nulls) {
            if (Arrays.equals(text, 0, text.length, scanner.bytes(), scanner.start(cell), scanner.end(cell))) {
                return true;
            }
        }
        return false;
    }

    /** Whether a cell has spaces around it that are not outside of quotes, and is no marker of null. */
    boolean isPaddedText(int cell) {
        return cell < scanner.cells()
                && !scanner.isQuoted(cell)
                && scanner.paddedEnd(cell) - scanner.paddedStart(cell) > scanner.end(cell) - scanner.start(cell)
                && (scanner.start(cell) == scanner.end(cell) || !isNull(cell));
    }

    /** Whether a cell is null unless it is text. */
    boolean isMissing(int cell) {
        return scanner.start(cell) == scanner.end(cell)
                || (nulls.length == 0 && Cells.isNullWord(scanner.bytes(), scanner.start(cell), scanner.end(cell)));
    }

    /** The first that was passed over; 0 if there was none. */
    long firstEmptyRow() {
        return firstEmptyRow;
    }

    private boolean isEmpty(int cell, CsvScanner row) {
        return row.start(cell) == row.end(cell) && (layout.quotesNulls() || !row.isQuoted(cell));
    }

    private boolean isEmptyFrom(int first, CsvScanner row) {
        int cell = first;
        while (cell < row.cells() && isEmpty(cell, row)) {
            cell++;
        }
        return cell == row.cells();
    }

    private void requireHarmless(int cells) {
        if (cells < width && !settings.nullPadding()) {
            throw new BadRow(
                    BadRow.Kind.MISSING_COLUMNS,
                    scanner.row(),
                    layout.names().get(cells),
                    "the row ends after %s, with %s of %s cells; null_padding = true fills such rows, skip_footer leaves out the last ones"
                            .formatted(ColumnNames.quoted(scanner.text(cells - 1)), cells, width));
        }
        if (cells > layout.maxCells() || (cells > width && !isEmptyFrom(width, scanner))) {
            throw new BadRow(
                    BadRow.Kind.TOO_MANY_COLUMNS,
                    scanner.row(),
                    width + 1,
                    "%s is an extra cell after the columns %s; put quotes around values with '%s' in them, or set delim, skip or names"
                            .formatted(
                                    ColumnNames.quoted(scanner.text(width)),
                                    ColumnNames.shown(layout.names()),
                                    layout.dialect().shown()));
        }
    }

    private long count(TextFile file) throws IOException {
        long count = 0;
        try (CsvScanner all = new CsvScanner(file.open(), layout.dialect(), skipsBadRows)) {
            while (true) {
                try {
                    if (!all.next()) {
                        return count;
                    }
                    count += all.row() > rowsAbove && !isEmptyFrom(0, all) ? 1 : 0;
                } catch (BadRow bad) {
                    all.skipLine(skippable(bad), SkipListener.NONE);
                    count += all.row() > rowsAbove ? 1 : 0;
                }
            }
        }
    }

    @Override
    public void close() throws IOException {
        scanner.close();
    }
}

package io.akkord.table.internal.source.csv;

import io.akkord.table.internal.source.cell.Cells;
import io.akkord.table.internal.source.cell.ColumnGuess;
import io.akkord.table.internal.source.cell.Typing;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.BitSet;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Looks through the CSV that the engine has written for what the reader's usual guesses would change. */
final class WrittenRows {
    /** The reader samples at least about so much of a file, also if it is one of many. */
    private static final int SURELY_SAMPLED_ROWS = 500;

    private static final int SURELY_SAMPLED_BYTES = 100 << 10;

    private final Dialect dialect;
    private final Pattern delimiter;
    private final int[] texts;
    private final List<ColumnGuess> guesses;
    private final ColumnGuess onlyColumn = Typing.OPEN.among(Typing.ALL);
    private final BitSet filled = new BitSet();
    private final TotalsWatch totals = new TotalsWatch();
    private final ByteArrayOutputStream head = new ByteArrayOutputStream();
    private int headRows;
    private int width;
    private long rows;
    private long bytes;
    private boolean hasPadding;
    private boolean hasRowOfNulls;
    private boolean hasDoubtfulQuotes;

    /** @param texts the columns of text */
    WrittenRows(Dialect dialect, BitSet texts) {
        this.dialect = dialect;
        this.delimiter = Pattern.compile(dialect.between(), Pattern.LITERAL);
        this.texts = texts.stream().toArray();
        this.guesses =
                texts.stream().mapToObj(column -> Typing.OPEN.among(Typing.ALL)).toList();
    }

    /** Reads only the rows that {@link #head} would give for a file of this one piece. */
    byte[] headOf(CsvOutput.Bytes piece) throws IOException {
        WrittenRows first = new WrittenRows(dialect, new BitSet());
        first.add(piece, true);
        return first.head();
    }

    void add(CsvOutput.Bytes piece) throws IOException {
        add(piece, false);
    }

    /** The rows from which the reader tells the layout of the file. */
    byte[] head() {
        return head.toByteArray();
    }

    /** Whether the reader would trim, drop or refuse a row. */
    boolean wouldBeChanged() {
        return hasPadding || hasRowOfNulls || hasDoubtfulQuotes || endWithTotals();
    }

    boolean haveTextLikeOtherTypes() {
        return textsLikeOtherTypes().findAny().isPresent();
    }

    /** The columns of text that the reader would take for numbers, dates or booleans. */
    IntStream textsLikeOtherTypes() {
        return filled.stream().filter(i -> !guesses.get(i).isText()).map(i -> texts[i]);
    }

    private boolean endWithTotals() {
        return totals.endsWithTotals() && texts.length < width;
    }

    /** What the reader must learn from the header at least. */
    Quoting needed() {
        if (haveTextLikeOtherTypes() || endWithTotals()) {
            return Quoting.BY_TYPE;
        }
        return hasDoubtfulQuotes || (hasRowOfNulls && !isOneTypedColumn()) ? Quoting.LITERAL : Quoting.USUAL;
    }

    /** In such a file null is written as a pair of quotes, because pandas and pyarrow would drop an empty line. */
    boolean isOneTypedColumn() {
        return width == 1 && texts.length == 0 && !onlyColumn.isUnknown() && !onlyColumn.isText();
    }

    private void add(CsvOutput.Bytes piece, boolean onlyHead) throws IOException {
        CsvPrinter printer = new CsvPrinter(head, dialect, false);
        try (CsvScanner row = new CsvScanner(piece.open(), dialect, false)) {
            while ((!onlyHead || Head.needsMore(headRows, head.size())) && row.next()) {
                width = row.cells();
                boolean isNulls =
                        row.end(width - 1) - row.start(0) == width - 1 && !row.isQuoted(0) && !row.isQuoted(width - 1);
                hasRowOfNulls |= isNulls;
                // A row of nulls matters to the reader only directly below the header.
                if (headRows < Head.ROWS && (!isNulls || rows == 1) && Head.needsMore(headRows, head.size())) {
                    printer.print(row, new BitSet());
                    printer.flush();
                    headRows += Head.Row.of(row).filled() > 0 ? 1 : 0;
                }
                if (rows++ > 0) {
                    see(row);
                }
            }
            bytes += row.offset();
        }
    }

    private void see(CsvScanner row) {
        boolean isSampled = rows < SURELY_SAMPLED_ROWS && bytes + row.offset() < SURELY_SAMPLED_BYTES;
        byte[] text = row.bytes();
        for (int i = 0; i < texts.length; i++) {
            int from = row.start(texts[i]);
            int to = row.end(texts[i]);
            if (from < to) {
                filled.set(i);
                hasPadding |= (text[from] == ' ' || text[to - 1] == ' ') && !row.isQuoted(texts[i]);
                if (isSampled && !Cells.isNullWord(text, from, to)) {
                    guesses.get(i).add(text, from, to, () -> "");
                }
            }
        }
        if (width == 1 && texts.length == 0 && row.start(0) < row.end(0)) {
            onlyColumn.add(text, row.start(0), row.end(0), () -> "");
        }
        hasDoubtfulQuotes |= row.spansLinesWithoutEscapes() && Quoting.mayBeStray(row, delimiter);
        totals.see(row);
    }
}

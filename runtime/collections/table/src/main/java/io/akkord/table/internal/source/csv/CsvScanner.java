package io.akkord.table.internal.source.csv;

import io.akkord.table.internal.source.cell.Cells;
import io.akkord.table.internal.source.file.ColumnNames;
import io.akkord.table.internal.source.text.BadRow;
import io.akkord.table.internal.source.text.SkipListener;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Splits UTF-8 into rows and cells, without copying them. A row ends with LF, CR or both. A quote counts only at the start of
 * a cell. A row lies in the buffer as a whole: one that runs into its end is scanned again when more has been read. After the
 * last byte stands a line feed, so the search for the end of a cell needs no other bound, and looks at eight bytes at a time.
 */
final class CsvScanner implements Closeable {
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long ONES = 0x0101010101010101L;
    private static final int FIRST_BYTES = 4 << 10;
    private static final int USUAL_BYTES = 128 << 10;

    private final InputStream in;
    private final Dialect dialect;
    private final int padding;
    private final long separators;
    private final long quotes;
    private final byte[] longDelimiter;
    private final boolean keepsText;

    private byte[] buffer = new byte[FIRST_BYTES + Long.BYTES];
    private long dropped;
    private int position;
    private int limit;
    private boolean isAllRead;

    private long row;
    private int cells;
    private int[] bounds = new int[32];
    private int[] paddedStarts = new int[17];
    private int rowStart;
    private int rowEnd;
    private String escapedText = "";
    private boolean spansLines;
    private boolean hasEscapes;
    private boolean hasTrimmed;

    CsvScanner(InputStream in, Dialect dialect, boolean keepsText) {
        this.in = in;
        this.longDelimiter = dialect.longSeparator().orElse("").getBytes(StandardCharsets.UTF_8);
        this.keepsText = keepsText;
        this.dialect = dialect;
        this.padding = dialect.padding();
        this.separators = ONES * dialect.separator();
        this.quotes = ONES * dialect.quote();
    }

    /** Goes to the next row; a comment is one without cells. */
    boolean next() throws IOException {
        while (position < limit || !isAllRead) {
            int end = position < limit ? scanRow() : limit;
            if (end - position > dialect.maxRowBytes()) {
                throw BadRow.tooLong(row + 1, dialect.maxRowBytes());
            }
            if (end + 1 < limit || isAllRead) {
                rowStart = position;
                rowEnd = end;
                position = afterLineEnd(end);
                row++;
                if (hasEscapes) {
                    unescape();
                }
                return true;
            }
            fill();
        }
        return false;
    }

    /**
     * Goes on after {@link #next} has failed. Only the first line of the bad row is skipped, so an open quote costs one row,
     * and every line end still lies between two rows or inside a well-formed one, as {@link RowBorders} assumes.
     */
    void skipLine(BadRow cause, SkipListener listener) throws IOException {
        while (lineEnd(position) == limit && !isAllRead && limit - position <= dialect.maxRowBytes()) {
            fill();
        }
        String text =
                Cells.text(buffer, position, position + Math.min(lineEnd(position) - position, dialect.maxRowBytes()));
        for (position = lineEnd(position); position + 1 >= limit && !isAllRead; position = lineEnd(position)) {
            fill();
        }
        position = afterLineEnd(position);
        row++;
        // What was found on later lines depends on where the piece ends.
        listener.skipped(
                spansLines
                        ? new BadRow(
                                BadRow.Kind.UNQUOTED_VALUE,
                                row,
                                "a quote is not closed properly within max_line_size; set quote = '' if quotes are just text")
                        : cause,
                text);
    }

    /** The present row as it is written. If it has escapes, this is only known where bad rows are skipped. */
    String rowText() {
        return hasEscapes ? escapedText : Cells.text(buffer, rowStart, rowEnd);
    }

    /** Whether the present row has a line break inside quotes, and no escaped quote. */
    boolean spansLinesWithoutEscapes() {
        return spansLines && !hasEscapes;
    }

    /** From 1. */
    long row() {
        return row;
    }

    /** How many bytes the rows so far have. */
    long offset() {
        return dropped + position;
    }

    int cells() {
        return cells;
    }

    byte[] bytes() {
        return buffer;
    }

    int start(int cell) {
        return bounds[2 * cell];
    }

    int end(int cell) {
        return bounds[2 * cell + 1];
    }

    /** Where a cell without quotes begins if the spaces around it count. */
    int paddedStart(int cell) {
        return paddedStarts[cell];
    }

    int paddedEnd(int cell) {
        return cell + 1 == cells ? rowEnd : paddedStarts[cell + 1] - Math.max(1, longDelimiter.length);
    }

    String text(int cell) {
        return Cells.text(buffer, start(cell), end(cell));
    }

    boolean isQuoted(int cell) {
        return start(cell) > 0 && buffer[start(cell) - 1] == dialect.quote();
    }

    /** Whether any cell so far had spaces around it. */
    boolean hasTrimmed() {
        return hasTrimmed;
    }

    /** Gives the position of the line end. */
    private int scanRow() {
        cells = 0;
        hasEscapes = false;
        spansLines = false;
        int at = position;
        if (buffer[at] == dialect.comment()) {
            return lineEnd(at);
        }
        if (longDelimiter.length > 0) {
            return scanWithLongDelimiter();
        }
        while (true) {
            paddedStarts[cells] = at;
            at = afterPadding(at);
            at = buffer[at] == dialect.quote() ? scanQuoted(at + 1) : scanPlain(at);
            if (buffer[at] != dialect.separator()) {
                return at;
            }
            at++;
        }
    }

    private int scanWithLongDelimiter() {
        for (int at = position; ; at += longDelimiter.length) {
            paddedStarts[cells] = at;
            int start = afterPadding(at);
            if (buffer[start] == dialect.quote()) {
                at = scanQuoted(start + 1);
            } else {
                at = start;
                while (!dialect.endsCell(buffer[at]) && !isLongDelimiter(at)) {
                    at++;
                }
                addTrimmed(start, at);
            }
            if (!isLongDelimiter(at)) {
                return at;
            }
        }
    }

    private boolean isLongDelimiter(int at) {
        int length = longDelimiter.length;
        return length > 0
                && buffer[at] == longDelimiter[0]
                && Arrays.equals(buffer, at, Math.min(limit, at + length), longDelimiter, 0, length);
    }

    private int lineEnd(int from) {
        int at = from;
        while (buffer[at] != '\n' && buffer[at] != '\r') {
            at++;
        }
        return at;
    }

    private int afterLineEnd(int end) {
        return Math.min(limit, buffer[end] == '\r' && buffer[end + 1] == '\n' ? end + 2 : end + 1);
    }

    private int scanPlain(int start) {
        int at = nextSpecial(start, separators);
        while (!dialect.endsCell(buffer[at])) {
            at = nextSpecial(at + 1, separators);
        }
        addTrimmed(start, at);
        return at;
    }

    private void addTrimmed(int start, int paddedEnd) {
        int end = paddedEnd;
        for (; end > start && buffer[end - 1] == padding; end--) {
            hasTrimmed = true;
        }
        add(start, end);
    }

    /** The next wanted byte or one up to CR: subtracting from all bytes at once sets the top bit of the first that is smaller. */
    private int nextSpecial(int from, long wanted) {
        for (int at = from; ; at += Long.BYTES) {
            long word = (long) LONGS.get(buffer, at);
            long found = (((word ^ wanted) - ONES) | (word - ONES * ('\r' + 1))) & ~word & (ONES << 7);
            if (found != 0) {
                return at + (Long.numberOfTrailingZeros(found) >>> 3);
            }
        }
    }

    private int scanQuoted(int start) {
        for (int at = start; at < limit; at++) {
            at = dialect.escape() == Dialect.NONE ? nextSpecial(at, quotes) : at;
            if (isEscape(at)) {
                hasEscapes = true;
                at++;
            } else if (buffer[at] == dialect.quote()) {
                int after = afterPadding(at + 1);
                if (!dialect.endsCell(buffer[after]) && !isLongDelimiter(after)) {
                    if (after + longDelimiter.length > limit && !isAllRead) {
                        return limit;
                    }
                    throw badQuote(
                            start,
                            after + 1,
                            "continues after its closing quote; set escape = '\\' if a backslash escapes quotes, or");
                }
                add(start, at);
                return after;
            } else if (buffer[at] == '\n' || buffer[at] == '\r') {
                spansLines |= at < limit;
            }
        }
        if (isAllRead) {
            throw badQuote(start, limit, "has no closing quote; if the file is not truncated, set");
        }
        return limit;
    }

    private boolean isEscape(int at) {
        return (buffer[at] == dialect.quote() || buffer[at] == dialect.escape())
                && (buffer[at + 1] == dialect.quote() || buffer[at + 1] == buffer[at]);
    }

    private int afterPadding(int from) {
        int at = from;
        for (; buffer[at] == padding && !isLongDelimiter(at); at++) {
            hasTrimmed = true;
        }
        return at;
    }

    private void add(int start, int end) {
        if (2 * cells == bounds.length) {
            if (cells == ColumnNames.LIMIT) {
                throw new BadRow(BadRow.Kind.TOO_MANY_COLUMNS, row + 1, "it has " + ColumnNames.TOO_MANY);
            }
            bounds = Arrays.copyOf(bounds, 2 * Math.min(2 * cells, ColumnNames.LIMIT));
            paddedStarts = Arrays.copyOf(paddedStarts, bounds.length / 2 + 1);
        }
        bounds[2 * cells] = start;
        bounds[2 * cells + 1] = end;
        cells++;
    }

    private void unescape() {
        if (keepsText) {
            escapedText = Cells.text(buffer, rowStart, rowEnd);
        }
        for (int cell = 0; cell < cells; cell++) {
            if (isQuoted(cell)) {
                int to = start(cell);
                for (int from = to; from < end(cell); from++) {
                    from += isEscape(from) ? 1 : 0;
                    buffer[to++] = buffer[from];
                }
                bounds[2 * cell + 1] = to;
            }
        }
    }

    private void fill() throws IOException {
        int kept = limit - position;
        int capacity = buffer.length - Long.BYTES;
        byte[] next = limit > 0 && (capacity < USUAL_BYTES || kept == capacity)
                ? new byte[2 * capacity + Long.BYTES]
                : buffer;
        System.arraycopy(buffer, position, next, 0, kept);
        buffer = next;
        dropped += position;
        position = 0;
        limit = kept + in.readNBytes(buffer, kept, buffer.length - Long.BYTES - kept);
        isAllRead = limit < buffer.length - Long.BYTES;
        buffer[limit] = '\n';
    }

    private BadRow badQuote(int start, int end, String problem) {
        return new BadRow(
                BadRow.Kind.UNQUOTED_VALUE,
                row + 1,
                cells + 1,
                ColumnNames.quoted(Cells.text(buffer, start - 1, end)) + " " + problem
                        + " quote = '' if quotes are just text");
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}

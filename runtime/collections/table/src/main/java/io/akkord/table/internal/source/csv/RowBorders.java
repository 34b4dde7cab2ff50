package io.akkord.table.internal.source.csv;

import io.akkord.table.internal.source.text.ByteScan;
import java.io.IOException;

/**
 * Finds the start of a row in the middle of a file, and guesses nothing. A line end is either between two rows or inside quotes. In
 * the second case a single quote must follow within the length of a row, and the end of a cell after that. If none does, a row
 * starts there. If one does that cannot open a cell, as in {@code 12",}, then both cases agree from there on.
 */
final class RowBorders {
    private final ByteScan scan;
    private final Dialect dialect;
    private final String longDelimiter;

    private enum Ahead {
        NO_CLOSING_QUOTE,
        END_OF_A_CELL,
        ANY_QUOTE
    }

    RowBorders(ByteScan scan, Dialect dialect) {
        this.longDelimiter = dialect.longSeparator().orElse("");
        this.scan = scan;
        this.dialect = dialect;
    }

    /** The offset of the first start that is certain, or else the end of the file. */
    long next() throws IOException {
        scan.passLine();
        while (true) {
            long start = scan.position();
            Ahead ahead = passSingleQuote();
            if (ahead == Ahead.NO_CLOSING_QUOTE) {
                return start;
            }
            if (passesLineWithoutQuote() && ahead == Ahead.END_OF_A_CELL) {
                return scan.position();
            }
        }
    }

    private Ahead passSingleQuote() throws IOException {
        long limit = scan.position() + dialect.maxRowBytes();
        while (true) {
            int before = scan.passUpTo(dialect.quote(), limit);
            if (scan.peek() != dialect.quote()) {
                return Ahead.NO_CLOSING_QUOTE;
            }
            if (passAll(dialect.quote()) % 2 == 1) {
                passAll(dialect.padding());
                if (scan.peek() >= 0 && !mayEndCell(scan.peek())) {
                    return Ahead.NO_CLOSING_QUOTE;
                }
                boolean mayOpen = before < 0 || before == dialect.padding() || mayEndCell(before);
                return mayOpen ? Ahead.ANY_QUOTE : Ahead.END_OF_A_CELL;
            }
        }
    }

    private boolean passesLineWithoutQuote() throws IOException {
        boolean hasQuote = false;
        for (int next = scan.next(); !scan.hasEndedLine(next); next = scan.next()) {
            hasQuote |= next == dialect.quote();
        }
        return !hasQuote;
    }

    private long passAll(int character) throws IOException {
        long start = scan.position();
        while (scan.peek() == character) {
            scan.next();
        }
        return scan.position() - start;
    }

    /** Any byte that may belong to a long delimiter counts, in whichever encoding. That only makes the search longer. */
    private boolean mayEndCell(int next) {
        return dialect.endsCell(next)
                || (!longDelimiter.isEmpty() && (next >= 0x80 || longDelimiter.indexOf(next) >= 0));
    }
}

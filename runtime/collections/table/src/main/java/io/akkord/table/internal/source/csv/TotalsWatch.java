package io.akkord.table.internal.source.csv;

import io.akkord.table.internal.source.cell.Cells;
import io.akkord.table.internal.source.file.ColumnNames;
import io.akkord.table.internal.source.text.BadRow;
import java.util.stream.IntStream;

/** Notices a row of totals at the end of a file, which would make every sum twice as large. */
final class TotalsWatch {

    private static final int LONGEST = 12;

    private final byte[] firstValue = new byte[LONGEST];
    private int cell;
    private int length;
    private long row;
    private boolean isQuoted;
    private int notes;

    void see(CsvScanner scanner) {
        if (length > 0 && scanner.start(0) == scanner.end(0) && isEmptyFrom(1, scanner)) {
            return;
        }
        if (length > 0
                && scanner.start(scanner.cells() - 1) == scanner.end(scanner.cells() - 1)
                && endsWithTotals()
                && isNote(scanner)) {
            notes++;
            return;
        }
        notes = 0;
        cell = 0;
        while (cell + 1 < scanner.cells() && scanner.start(cell) == scanner.end(cell)) {
            cell++;
        }
        int start = scanner.start(cell);
        length = scanner.end(cell) - start;
        if (length > LONGEST || scanner.bytes()[start] < 'A') {
            length = 0;
        } else {
            System.arraycopy(scanner.bytes(), start, firstValue, 0, length);
            row = scanner.row();
            isQuoted = scanner.isQuoted(cell);
        }
    }

    /** A line such as "Exported on Monday" may follow the totals. */
    private static boolean isNote(CsvScanner scanner) {
        return scanner.text(0).contains(" ") && isEmptyFrom(1, scanner);
    }

    private static boolean isEmptyFrom(int first, CsvScanner scanner) {
        return IntStream.range(first, scanner.cells()).allMatch(cell -> scanner.start(cell) == scanner.end(cell));
    }

    boolean endsWithTotals() {
        return Cells.isLabelOfTotals(Cells.text(firstValue, 0, length));
    }

    /** After the last row of the file. */
    void requireNone(CsvLayout layout) {
        String label = Cells.text(firstValue, 0, length);
        if (endsWithTotals() && !(isQuoted && layout.quoting() == Quoting.BY_TYPE)) {
            throw new BadRow(
                    BadRow.Kind.FATAL,
                    row,
                    layout.names().get(cell),
                    ColumnNames.quoted(label) + " seems to begin a row of totals; skip_footer = " + (notes + 1)
                            + " leaves it out, skip_footer = 0 reads it");
        }
    }
}

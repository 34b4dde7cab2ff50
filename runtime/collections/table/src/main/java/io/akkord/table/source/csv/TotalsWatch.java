package io.akkord.table.source.csv;

import io.akkord.table.source.cell.Cells;
import io.akkord.table.source.file.ColumnNames;
import io.akkord.table.source.text.BadRow;
import java.util.List;

/** Notices a row of totals at the end of a file, which would make every sum twice as large. */
final class TotalsWatch {

    private static final int LONGEST = 12;

    private final byte[] firstValue = new byte[LONGEST];
    private int cell;
    private int length;
    private long row;

    void see(CsvScanner scanner) {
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
        }
    }

    /** After the last row of the file. */
    void requireNone(List<String> names) {
        String label = Cells.text(firstValue, 0, length);
        if (Cells.isLabelOfTotals(label)) {
            throw new BadRow(
                    row,
                    ColumnNames.quoted(names.get(cell)),
                    ColumnNames.quoted(label)
                            + " seems to begin a row of totals; skip_footer = 1 leaves it out, skip_footer = 0 reads it");
        }
    }
}

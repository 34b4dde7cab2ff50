package io.akkord.table.source.csv;

import io.akkord.table.source.cell.Cells;
import io.akkord.table.source.file.ColumnNames;
import io.akkord.table.source.text.BadRow;
import java.util.regex.Pattern;

/** Notices a row of totals at the end of a file, which would make every sum twice as large. */
final class TotalsWatch {
    private static final Pattern LABEL = Pattern.compile("(?i)((grand )?total[se]?|totaal|sum|summe|gesamt(summe)?):?");
    private static final int LONGEST = 12;

    private final byte[] firstCell = new byte[LONGEST];
    private int length;
    private long row;

    void see(CsvScanner scanner) {
        int start = scanner.start(0);
        length = scanner.end(0) - start;
        if (length > LONGEST || scanner.bytes()[start] < 'A') {
            length = 0;
        } else {
            System.arraycopy(scanner.bytes(), start, firstCell, 0, length);
            row = scanner.row();
        }
    }

    /** After the last row of the file. */
    void requireNone(String firstColumn) {
        String label = Cells.text(firstCell, 0, length);
        if (LABEL.matcher(label).matches()) {
            throw new BadRow(
                    row,
                    ColumnNames.quoted(firstColumn),
                    ColumnNames.quoted(label)
                            + " seems to begin a row of totals; skip_footer = 1 leaves it out, skip_footer = 0 reads it");
        }
    }
}

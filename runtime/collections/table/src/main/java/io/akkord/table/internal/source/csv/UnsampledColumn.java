package io.akkord.table.internal.source.csv;

import io.akkord.table.internal.source.cell.CellFormat;
import io.akkord.table.internal.source.cell.CellReader;
import io.akkord.table.internal.source.cell.ColumnGuess;
import io.akkord.table.internal.source.cell.Typing;
import io.akkord.table.internal.source.staging.ColumnBuffer;
import io.akkord.table.internal.source.text.BadRow;

/** Reads as text a column that was empty in the sample, and notices if a piece of a file has only numbers or dates in it. */
final class UnsampledColumn implements CellReader {
    private final CellReader texts = CellFormat.TEXT.reader();
    private final ColumnGuess guess = Typing.OPEN.among(Typing.ALL);
    private final DataRows rows;
    private final int cell;
    private final Quoting quoting;
    private long firstRow;
    private String firstValue = "";

    UnsampledColumn(DataRows rows, int cell, Quoting quoting) {
        this.rows = rows;
        this.cell = cell;
        this.quoting = quoting;
    }

    @Override
    public boolean read(byte[] text, int from, int to, ColumnBuffer out) {
        if (!guess.isText()
                && !rows.isMissing(cell)
                && !(quoting == Quoting.BY_TYPE && rows.scanner().isQuoted(cell))) {
            CsvScanner row = rows.scanner();
            if (guess.isUnknown()) {
                firstRow = row.row();
                firstValue = row.text(cell);
            }
            guess.add(text, row.start(cell), row.end(cell), () -> "");
        }
        return texts.read(text, from, to, out);
    }

    /** Is called after the last row of the piece. */
    void requireText(String name) {
        guess.typeUnlikeText().ifPresent(type -> {
            throw new BadRow(
                    BadRow.Kind.FATAL, firstRow, name, CellFormat.unsampledRefusal(name, firstValue, type.name()));
        });
    }
}

package io.akkord.table.internal.excel;

import io.akkord.table.internal.source.cell.Cells;
import io.akkord.table.internal.source.file.ColumnNames;

/**
 * A cell that is not empty.
 *
 * @param row from 1
 * @param column from 0
 * @param text its value: numbers with a decimal point and times in ISO 8601, whatever the sheet shows
 */
record Cell(int row, int column, Kind kind, String text) {

    enum Kind {
        BOOLEAN,
        WHOLE,
        NUMBER,
        DATE,
        TIMESTAMP,
        TIME,
        DURATION,
        TEXT,
        /** Such as {@code #DIV/0!}, or a date that no calendar has. */
        ERROR,
        /** A formula that was saved without its result. */
        UNCALCULATED
    }

    boolean isText() {
        return kind == Kind.TEXT;
    }

    boolean isNumber() {
        return kind == Kind.WHOLE || kind == Kind.NUMBER;
    }

    boolean isFaulty() {
        return kind == Kind.ERROR || kind == Kind.UNCALCULATED;
    }

    /** Whether it means null in a column that is not text. */
    boolean isMissing() {
        return (isText() || kind == Kind.ERROR) && (text.isBlank() || Cells.isNullWord(text));
    }

    String address() {
        return CellRange.letters(column) + row;
    }

    @Override
    public String toString() {
        return ColumnNames.quoted(text) + " in cell " + address();
    }
}

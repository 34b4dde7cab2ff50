package io.akkord.table.internal.excel;

import io.akkord.table.internal.source.GivenOptions;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A rectangle of cells with its edges. Rows count from 1 and columns from 0; a first row of 0 leaves the top open. */
record CellRange(int firstColumn, int firstRow, int lastColumn, int lastRow) {

    static final int OPEN = Integer.MAX_VALUE;

    private static final String CORNER = "\\$?([A-Z]{0,3})\\$?([1-9]\\d{0,8})?";
    private static final Pattern FORM = Pattern.compile(CORNER + "(?::" + CORNER + ")?");

    /** Reads {@code B2:D9}, {@code A5:Z}, {@code E:Z} or {@code 3:10}. One cell is the top left corner, and no text is the whole sheet. */
    static CellRange of(String text) {
        Matcher form = FORM.matcher(text.toUpperCase(Locale.ROOT));
        if (form.matches()) {
            int lastColumn = column(Objects.requireNonNullElse(form.group(3), ""));
            CellRange range = new CellRange(
                    Math.max(0, column(form.group(1))),
                    form.group(2) == null ? 0 : Integer.parseInt(form.group(2)),
                    lastColumn < 0 ? OPEN : lastColumn,
                    form.group(4) == null ? OPEN : Integer.parseInt(form.group(4)));
            if (range.firstColumn <= range.lastColumn && range.firstRow <= range.lastRow) {
                return range;
            }
        }
        throw GivenOptions.wrong(
                "range", text, "cells from the top left to the bottom right, such as B2:D9, A5:Z or E:Z");
    }

    /** The column of an address such as {@code AB7}, or -1 if it has no letters. */
    static int column(String address) {
        int column = 0;
        for (int i = 0; i < Math.min(4, address.length()) && address.charAt(i) >= 'A'; i++) {
            column = 26 * column + Character.toUpperCase(address.charAt(i)) - 'A' + 1;
        }
        return column - 1;
    }

    static String letters(int column) {
        return (column < 26 ? "" : letters(column / 26 - 1)) + (char) ('A' + column % 26);
    }

    boolean contains(int row, int column) {
        return row >= firstRow && row <= lastRow && column >= firstColumn && column <= lastColumn;
    }
}

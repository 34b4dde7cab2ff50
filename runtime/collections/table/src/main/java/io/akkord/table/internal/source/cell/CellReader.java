package io.akkord.table.internal.source.cell;

import io.akkord.table.internal.source.staging.ColumnBuffer;

/** Reads the cells of one column. */
public interface CellReader {
    /** Adds the value that these bytes of UTF-8 stand for; if the column's type has none, adds nothing and gives false. */
    boolean read(byte[] text, int from, int to, ColumnBuffer out);
}

package io.akkord.table.internal.value;

import io.akkord.table.internal.engine.Partition;
import io.akkord.table.internal.engine.Rows;

/** How much of a table a stored result holds. */
public record Extent(long rows, long bytes) {
    /** Of what {@link Rows.Keep} gave. */
    public static Extent ofRows(Partition kept) {
        Rows rows = (Rows) kept;
        return new Extent(rows.count(), rows.parquet().size());
    }
}

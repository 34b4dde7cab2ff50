package io.akkord.table.internal.source.parquet;

import io.akkord.storage.Storage;
import java.io.IOException;
import java.util.List;

/** A record of rows that a table format has deleted from its data files without rewriting these. */
public interface Deletes {
    /** A bitmap of positions in one data file. */
    interface Vector extends Deletes {
        /** For any thread. */
        long[] positions(Storage storage) throws IOException;
    }

    /** A Parquet file with the columns {@code file_path} and {@code pos}. */
    record ByPosition(String url) implements Deletes {}

    /** A Parquet file with the values that deleted rows have in these fields. Null equals null. */
    record ByEquality(String url, List<TableField> fields) implements Deletes {}
}

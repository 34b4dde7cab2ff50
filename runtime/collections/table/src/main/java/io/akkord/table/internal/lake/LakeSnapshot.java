package io.akkord.table.internal.lake;

import io.akkord.table.internal.scan.Filter;
import io.akkord.table.internal.source.parquet.Deletes;
import io.akkord.table.internal.source.parquet.TableField;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** One version of a table. For one thread. */
public interface LakeSnapshot {
    /**
     * @param rows including deleted ones; negative if it is unknown
     * @param constants SQL for the values of its partition, by the positions of their fields
     * @param recordedPath what delete files call it
     * @param sequence files are read in this order, and then in that of their URLs
     */
    record DataFile(
            String url,
            long bytes,
            long rows,
            Map<Integer, String> constants,
            List<Deletes> deletes,
            String recordedPath,
            long sequence) {}

    /** For people, such as "version 7". */
    String version();

    List<TableField> fields();

    /** Returns at least those files that have a row which matches the filter. */
    List<DataFile> files(Filter filter) throws IOException;

    List<String> guesses();
}

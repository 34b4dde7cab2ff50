package io.akkord.table.internal.engine;

import io.akkord.table.schema.Column;
import java.util.List;
import java.util.regex.Pattern;

/**
 * DuckDB plans a scan of several Parquet files without their statistics, unless an option makes it open all of them
 * first. With the statistics it chooses narrower keys, and faster joins.
 */
public final class ScanStatistics {
    static final String OPEN_ALL = ", union_by_name = true";

    /** The footers of all files stay in memory. */
    private static final int MOST_FILES = 32;

    /** The option would also merge the fields of nested types by their names. */
    private static final Pattern COMPOSITE = Pattern.compile("STRUCT|TUPLE|UNION|VARIANT|GEOMETRY");

    private ScanStatistics() {}

    /** Returns the further option, if any, for a scan of so many files that have the same schema. */
    public static String option(int files, List<Column> columns) {
        boolean pays = files > 1
                && files <= MOST_FILES
                && columns.stream()
                        .noneMatch(column -> COMPOSITE.matcher(column.type()).find());
        return pays ? OPEN_ALL : "";
    }
}

package io.akkord.table.internal.engine;

import java.util.regex.Pattern;

/** The types in which values pass through Parquet unchanged; a cast leads there and back. */
final class StoredTypes {
    private static final String NAME = "\"(?:[^\"]|\"\")*+\"";
    private static final String ENDS_TYPE = "(?=[,)\\[]|$)";

    /** Parquet would round them, or has nothing for them. Quoted names are matched to be passed over. */
    private static final Pattern CHANGED = Pattern.compile(NAME
            + "|\\b(ENUM\\((?:'[^']*+'|[, ])*+\\)|U?HUGEINT|BIGNUM|INTERVAL|BIT|TIME WITH TIME ZONE|TIME_NS|TIMESTAMP_M?S)"
            + ENDS_TYPE);

    /** Parquet's variants have fewer types and sort their keys, and its groups need a field. */
    private static final Pattern IMPOSSIBLE = Pattern.compile(NAME + "|'[^']*+'|\\b(VARIANT|STRUCT)" + ENDS_TYPE);

    /** The values of a VARIANT that Parquet is known to return unchanged. */
    private static final String EXACT_VARIANTS =
            "'BOOL_TRUE', 'BOOL_FALSE', 'INT8', 'INT16', 'INT32', 'INT64', 'FLOAT',"
                    + " 'DOUBLE', 'VARCHAR', 'BLOB', 'UUID', 'DATE', 'TIMESTAMP_MICROS'";

    private static final String NEEDS_VERSION_3 =
            "passing this VARIANT or empty STRUCT between stages is impossible in a graph of release 0.2;"
                    + " cast the value to another type, or submit the query as a new graph";

    private StoredTypes() {}

    /**
     * Returns the expression that Parquet stores for a value. It fails for a value that Parquet might change, which only
     * graphs of an earlier release store in this way.
     */
    static String stored(String value, String type) {
        String cast = Sql.cast(value, of(type));
        if (!lacksParquetForm(type)) {
            return cast;
        }
        String isExact = type.equals("VARIANT") ? "variant_typeof(" + cast + ") IN (" + EXACT_VARIANTS + ")" : "false";
        return "CASE WHEN " + value + " IS NULL OR " + isExact + " THEN " + cast + " ELSE error('" + NEEDS_VERSION_3
                + "') END";
    }

    static String of(String type) {
        return CHANGED.matcher(type).replaceAll(found -> found.group(1) == null ? "$0" : "VARCHAR");
    }

    static boolean lacksParquetForm(String type) {
        return IMPOSSIBLE.matcher(type).results().anyMatch(found -> found.group(1) != null);
    }

    /** Release 0.2 stored a HUGEINT as a DECIMAL(38,0), so the files of one table may differ. */
    static boolean mayDiffer(String type) {
        return type.contains("HUGEINT");
    }
}

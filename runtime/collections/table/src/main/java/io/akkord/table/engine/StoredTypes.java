package io.akkord.table.engine;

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

    private StoredTypes() {}

    static String of(String type) {
        return CHANGED.matcher(type).replaceAll(found -> found.group(1) == null ? "$0" : "VARCHAR");
    }

    static boolean lacksParquetForm(String type) {
        return IMPOSSIBLE.matcher(type).results().anyMatch(found -> found.group(1) != null);
    }

    /** Earlier releases stored a HUGEINT as a DECIMAL(38,0), so the files of one table may differ. */
    static boolean mayDiffer(String type) {
        return type.contains("HUGEINT");
    }
}

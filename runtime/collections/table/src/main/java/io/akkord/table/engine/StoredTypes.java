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

    private StoredTypes() {}

    static String of(String type) {
        return CHANGED.matcher(type).replaceAll(found -> {
            String changed = found.group(1);
            if (changed == null) {
                return "$0";
            }
            return changed.equals("HUGEINT") ? "DECIMAL(38,0)" : "VARCHAR";
        });
    }
}

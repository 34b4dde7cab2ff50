package io.akkord.table.internal.source.text;

import io.akkord.table.internal.source.GivenOptions;
import java.util.Optional;

/** The options of DuckDB's readers that CSV and JSON treat alike. */
public final class CommonOptions {
    private CommonOptions() {}

    /** Checks them on the client. */
    public static void check(GivenOptions options) {
        SkipSettings.of(options);
        sampledFiles(options);
        // The first bytes of a file tell its compression.
        options.text(
                "compression",
                "(?i)auto(_detect)?|infer|none|uncompressed|gzip|zstd|bzip2|xz|zip",
                "auto, none, gzip, zstd, bzip2, xz or zip");
        options.refuseUnless("allow_empty", "false|0", "without a file, the columns of a table are unknown");
        options.refuseUnless(
                "file_row_number",
                "false|0",
                "the pieces of a text file are read in parallel; select row_number() OVER () instead");
        options.refuse("column_statistics", "statistics are taken from the sample; leave it out");
        options.refuse("schema", "it matches columns by field ids, which text files lack; set columns or types");
    }

    static Optional<Integer> sampledFiles(GivenOptions options) {
        return options.text("files_to_sniff", "-1|[1-9]\\d{0,8}", "a number of files, or -1 for all")
                .map(count -> count.equals("-1") ? Integer.MAX_VALUE : Integer.parseInt(count));
    }
}

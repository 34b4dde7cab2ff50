package io.akkord.table.source.parquet;

import io.akkord.table.engine.Sql;
import io.akkord.table.source.GivenOptions;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The options that the engine's own reader of Parquet gets. */
public record Decoding(boolean binaryAsString, boolean canHaveNaN, boolean int96AsNanoseconds, String utf8Validation) {
    /** The engine's own default assumes that there is no NaN, and then skips row groups that have one. */
    public static final Decoding DEFAULT = of(GivenOptions.none());

    static Decoding of(GivenOptions options) {
        return new Decoding(
                options.flag("binary_as_string").orElse(false),
                options.flag("can_have_nan").orElse(true),
                options.text("int96_as", "timestamp|timestamp_ns", "timestamp or timestamp_ns")
                        .equals(Optional.of("timestamp_ns")),
                options.text("utf8_validation", "strict|replace|ignore", "strict, replace or ignore")
                        .orElse("strict"));
    }

    String scan(List<Path> files) {
        return "read_parquet([%s], hive_partitioning = false, binary_as_string = %s, can_have_nan = %s, int96_as = '%s', utf8_validation = %s)"
                .formatted(
                        Sql.list(files, Sql::text),
                        binaryAsString,
                        canHaveNaN,
                        int96AsNanoseconds ? "timestamp_ns" : "timestamp",
                        Sql.text(utf8Validation));
    }
}

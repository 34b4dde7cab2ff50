package io.akkord.table.internal.source.parquet;

import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.source.GivenOptions;
import java.nio.file.Path;
import java.util.List;

/**
 * The options that the engine's own reader of Parquet gets.
 *
 * @param int96As empty if the user has not chosen, so that {@link Int96Check} must find what microseconds would lose
 */
public record Decoding(boolean binaryAsString, boolean canHaveNaN, String int96As, String utf8Validation) {
    /** The engine's own default assumes that there is no NaN, and then skips row groups that have one. */
    public static final Decoding DEFAULT = of(GivenOptions.none()).withInt96As("timestamp");

    static Decoding of(GivenOptions options) {
        return new Decoding(
                options.flag("binary_as_string").orElse(false),
                options.flag("can_have_nan").orElse(true),
                options.text("int96_as", "timestamp|timestamp_ns", "timestamp or timestamp_ns")
                        .orElse(""),
                options.text("utf8_validation", "strict|replace|ignore", "strict, replace or ignore")
                        .orElse("strict"));
    }

    Decoding withInt96As(String type) {
        return new Decoding(binaryAsString, canHaveNaN, type, utf8Validation);
    }

    String scan(List<Path> files) {
        return scan(files, "");
    }

    String scan(List<Path> files, String furtherOptions) {
        return "read_parquet([%s], hive_partitioning = false, binary_as_string = %s, can_have_nan = %s, int96_as = '%s', utf8_validation = %s%s)"
                .formatted(
                        Sql.list(files, Sql::text),
                        binaryAsString,
                        canHaveNaN,
                        int96As.isEmpty() ? "timestamp" : int96As,
                        Sql.text(utf8Validation),
                        furtherOptions);
    }
}

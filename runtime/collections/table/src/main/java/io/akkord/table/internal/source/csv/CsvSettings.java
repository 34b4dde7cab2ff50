package io.akkord.table.internal.source.csv;

import io.akkord.table.internal.source.GivenOptions;
import java.util.List;
import java.util.Optional;

/** What is known of the rows and cells of the files; what is empty is guessed. {@link io.akkord.table.format.CsvOptions} says what each means. */
public record CsvSettings(
        Dialect dialect,
        Optional<Boolean> header,
        Optional<Integer> skip,
        Optional<Integer> skipFooter,
        List<String> names,
        List<String> nulls,
        Optional<Boolean> quotedNulls,
        boolean nullPadding,
        boolean keepsEmptyRows) {
    static CsvSettings of(GivenOptions options, int maxRowBytes) {
        return new CsvSettings(
                Dialect.of(options, maxRowBytes),
                options.flag("header"),
                options.count("skip"),
                options.count("skip_footer"),
                options.list("names"),
                options.list("nullstr"),
                options.flag("allow_quoted_nulls"),
                options.flag("null_padding").orElse(false),
                options.flag("keep_empty_rows").orElse(false));
    }

    /** With what holds for all files if it holds for the first. */
    CsvSettings like(CsvLayout first) {
        return new CsvSettings(
                first.dialect(),
                Optional.of(first.hasHeader()),
                skip,
                skipFooter,
                names,
                nulls,
                quotedNulls,
                nullPadding,
                keepsEmptyRows);
    }
}

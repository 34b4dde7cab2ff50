package io.akkord.table.internal.source.csv;

import io.akkord.table.internal.source.GivenOptions;
import io.akkord.table.internal.source.text.SkipSettings;
import java.util.List;
import java.util.Optional;

/**
 * What is known of the rows and cells of the files; what is empty is guessed. {@link io.akkord.table.format.CsvOptions} says what each means.
 *
 * @param trustsQuotes whether a quoted cell over several lines is never doubted
 * @param notNull the columns in which an empty cell is an empty text
 * @param hasTitles whether titles are looked for although the files have no header
 * @param trimsText whether a column of text also loses the spaces that the dialect trims
 * @param skipsRowsOfNulls whether an empty row is left out even if it has a cell for each column
 */
public record CsvSettings(
        Dialect dialect,
        Optional<Boolean> header,
        Optional<Integer> skip,
        Optional<Integer> skipFooter,
        List<String> names,
        List<String> nulls,
        Optional<Boolean> quotedNulls,
        boolean nullPadding,
        boolean keepsEmptyRows,
        boolean skipsBadRows,
        boolean trustsQuotes,
        List<String> notNull,
        boolean hasTitles,
        boolean trimsText,
        boolean skipsRowsOfNulls) {
    public static CsvSettings of(GivenOptions options, int maxRowBytes) {
        return new CsvSettings(
                Dialect.of(options, maxRowBytes),
                options.flag("header"),
                options.count("skip"),
                options.count("skip_footer"),
                options.list("names"),
                options.list("nullstr"),
                options.flag("allow_quoted_nulls"),
                options.flag("null_padding").orElse(false),
                options.flag("keep_empty_rows").orElse(false),
                SkipSettings.of(options).isPresent(),
                options.flag("strict_mode").orElse(false),
                options.list("force_not_null"),
                false,
                options.flag("trim").orElse(false),
                !options.flag("keep_empty_rows").orElse(true));
    }

    /** With what holds for all files if it holds for the first. */
    CsvSettings like(CsvLayout first) {
        return with(first.dialect(), Optional.of(first.hasHeader()), notNull, hasTitles);
    }

    CsvSettings withTitles(boolean areLookedFor) {
        return with(dialect, header, notNull, areLookedFor);
    }

    CsvSettings withNotNull(List<String> columns) {
        return with(dialect, header, columns, hasTitles);
    }

    private CsvSettings with(Dialect dialect, Optional<Boolean> header, List<String> notNull, boolean hasTitles) {
        return new CsvSettings(
                dialect,
                header,
                skip,
                skipFooter,
                names,
                nulls,
                quotedNulls,
                nullPadding,
                keepsEmptyRows,
                skipsBadRows,
                trustsQuotes,
                notNull,
                hasTitles,
                trimsText,
                skipsRowsOfNulls);
    }
}

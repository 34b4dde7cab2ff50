package io.akkord.table.internal.source.csv;

import io.akkord.table.internal.source.GivenOptions;
import io.akkord.table.internal.source.text.SkipSettings;
import java.util.List;

/**
 * The settings for which {@link CsvSettings}, a part of stored graphs, has no component.
 *
 * @param delimiter empty unless the separator is {@link Dialect#LONG}
 * @param trustsQuotes whether a quoted cell over several lines is never doubted
 * @param notNull the columns in which an empty cell is an empty text
 * @param hasTitles whether titles are looked for although the files have no header
 */
public record CsvExtras(
        String delimiter, boolean skipsBadRows, boolean trustsQuotes, List<String> notNull, boolean hasTitles) {
    static final CsvExtras NONE = new CsvExtras("", false, false, List.of(), false);

    static CsvExtras of(GivenOptions options) {
        return new CsvExtras(
                Dialect.longDelimiter(options),
                SkipSettings.of(options).isPresent(),
                options.flag("strict_mode").orElse(false),
                options.list("force_not_null"),
                false);
    }

    CsvExtras withTitles(boolean areLookedFor) {
        return new CsvExtras(delimiter, skipsBadRows, trustsQuotes, notNull, areLookedFor);
    }

    CsvExtras withNotNull(List<String> columns) {
        return new CsvExtras(delimiter, skipsBadRows, trustsQuotes, columns, hasTitles);
    }

    /** The text between two cells. */
    String between(Dialect dialect) {
        return delimiter.isEmpty() ? Character.toString(dialect.separator()) : delimiter;
    }

    /** The same for a message. */
    String shown(Dialect dialect) {
        return between(dialect).replace("\t", "\\t");
    }
}

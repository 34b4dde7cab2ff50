package io.akkord.table.internal.source.text;

import io.akkord.table.internal.source.GivenOptions;
import java.util.Optional;

/**
 * The options for skipping bad rows.
 *
 * @param errorsTable the name under which SQL finds the rejects
 * @param scansTable the name under which SQL finds their files
 * @param limit how many rejects are listed; all of them are counted
 * @param lineLimit how many characters of a rejected row are listed
 */
public record SkipSettings(String errorsTable, String scansTable, long limit, int lineLimit) {
    private static final int USUAL_LINE_LIMIT = 10_000;

    /** Returns nothing if a bad row is to fail the query. */
    public static Optional<SkipSettings> of(GivenOptions options) {
        Optional<String> errors = options.text("rejects_table");
        Optional<String> scans = options.text("rejects_scan");
        boolean stores = options.flag("store_rejects").orElse(errors.isPresent() || scans.isPresent());
        boolean skips = options.flag("ignore_errors").orElse(stores);
        SkipSettings settings = new SkipSettings(
                errors.orElse("reject_errors"),
                scans.orElse("reject_scans"),
                options.count("rejects_limit")
                        .filter(limit -> limit > 0)
                        .map(Long::valueOf)
                        .orElse(Long.MAX_VALUE),
                options.count("rejects_line_size_limit")
                        .filter(limit -> limit > 0)
                        .orElse(USUAL_LINE_LIMIT));
        if (stores && !skips) {
            throw GivenOptions.wrong("ignore_errors", "false", "true where rejects are stored");
        }
        if (settings.errorsTable.equalsIgnoreCase(settings.scansTable)) {
            throw GivenOptions.wrong("rejects_scan", settings.scansTable, "different from rejects_table");
        }
        return skips ? Optional.of(settings) : Optional.empty();
    }

    Reject reject(BadRow cause, String text) {
        boolean isCut = text.codePointCount(0, text.length()) > lineLimit;
        return cause.rejected(isCut ? text.substring(0, text.offsetByCodePoints(0, lineLimit)) : text);
    }
}

package io.akkord.table.internal.source.json;

import io.akkord.table.internal.source.GivenOptions;
import io.akkord.table.internal.source.text.SkipSettings;
import java.util.Locale;
import java.util.Optional;

/**
 * How JSON text is divided into rows.
 *
 * @param records whether rows must be objects whose fields are the columns, or are each one value; empty if either may be
 */
public record JsonSettings(Layout layout, Optional<Boolean> records, boolean skipsBadRows, int maxRowBytes) {

    /** The values of the option {@code format}. */
    public enum Layout {
        AUTO,
        ARRAY,
        NEWLINE_DELIMITED,
        UNSTRUCTURED
    }

    static JsonSettings of(GivenOptions options, int maxRowBytes) {
        Layout byFlag = options.flag("array")
                .map(isArray -> isArray ? Layout.ARRAY : Layout.NEWLINE_DELIMITED)
                .orElse(Layout.AUTO);
        Layout layout = options.text(
                        "format",
                        "(?i)auto|array|nd|newline_delimited|unstructured",
                        "auto, array, newline_delimited or unstructured")
                .map(name -> name.equalsIgnoreCase("nd")
                        ? Layout.NEWLINE_DELIMITED
                        : Layout.valueOf(name.toUpperCase(Locale.ROOT)))
                .orElse(byFlag);
        Optional<Boolean> records = options.text("records", "(?i)auto|true|false", "auto, true or false")
                .filter(given -> !given.equalsIgnoreCase("auto"))
                .map(Boolean::valueOf);
        return new JsonSettings(
                layout,
                ShapeOptions.of(options).maxDepth() == 0 ? Optional.of(false) : records,
                SkipSettings.of(options).isPresent(),
                maxRowBytes);
    }
}

package io.akkord.table.format;

import java.util.List;

/**
 * Configures how JSON and JSON Lines files are read. See {@link TextOptions} and {@link FileOptions} for the available
 * options.
 *
 * @param given the options that have been set explicitly
 */
public record JsonOptions(List<Option> given) implements TextOptions<JsonOptions> {
    /** Sets no option explicitly. */
    public static final JsonOptions DEFAULT = new JsonOptions(List.of());

    /** Creates the options from an immutable copy of the list. */
    public JsonOptions {
        given = List.copyOf(given);
    }

    /** Returns a copy with the given option, replacing any option of the same name. */
    @Override
    public JsonOptions with(Option option) {
        return new JsonOptions(option.among(given));
    }
}

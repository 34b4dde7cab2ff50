package io.akkord.table.format;

import java.util.List;

/**
 * Configures how Avro files are read. See {@link FileOptions} for the available options.
 *
 * @param given the options that have been set explicitly
 */
public record AvroOptions(List<Option> given) implements FileOptions<AvroOptions> {
    /** Sets no option explicitly. */
    public static final AvroOptions DEFAULT = new AvroOptions(List.of());

    /** Creates the options from an immutable copy of the list. */
    public AvroOptions {
        given = List.copyOf(given);
    }

    /** Returns a copy with the given option, replacing any option of the same name. */
    @Override
    public AvroOptions with(Option option) {
        return new AvroOptions(option.among(given));
    }
}

package io.akkord.table.format;

import java.util.List;

/** How Avro files are read. */
public record AvroOptions(List<Option> given) implements FileOptions<AvroOptions> {

    public AvroOptions {
        given = List.copyOf(given);
    }

    public static AvroOptions defaults() {
        return new AvroOptions(List.of());
    }

    @Override
    public AvroOptions with(Option option) {
        return new AvroOptions(option.among(given));
    }
}

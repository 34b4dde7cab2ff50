package io.akkord.table.format;

import java.util.List;
import java.util.Map;

/**
 * Configures how Parquet files are read. Instances are immutable, and each setter returns a modified copy.
 *
 * @param given the options that have been set explicitly
 */
public record ParquetOptions(List<Option> given) implements FileOptions<ParquetOptions> {
    /** Sets no option explicitly. */
    public static final ParquetOptions DEFAULT = new ParquetOptions(List.of());

    /** Creates the options from an immutable copy of the list. */
    public ParquetOptions {
        given = List.copyOf(given);
    }

    /** Returns a copy with the given option, replacing any option of the same name. */
    @Override
    public ParquetOptions with(Option option) {
        return new ParquetOptions(option.among(given));
    }

    /**
     * Casts the named columns to SQL types such as {@code DOUBLE}. Unlike Akkord's automatic conversions, these casts
     * may round values.
     */
    public ParquetOptions withTypes(Map<String, String> types) {
        return with(Option.ofMap("types", types));
    }

    /**
     * Sets whether to add a column {@code file_row_number} with the zero-based position of each row in its file. The
     * default is false.
     */
    public ParquetOptions withFileRowNumber(boolean isColumn) {
        return with("file_row_number", isColumn);
    }
}

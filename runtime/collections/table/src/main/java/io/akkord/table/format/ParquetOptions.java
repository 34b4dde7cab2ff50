package io.akkord.table.format;

import java.util.List;
import java.util.Map;

/** How Parquet files are read. */
public record ParquetOptions(List<Option> given) implements FileOptions<ParquetOptions> {
    public ParquetOptions {
        given = List.copyOf(given);
    }

    public static ParquetOptions defaults() {
        return new ParquetOptions(List.of());
    }

    @Override
    public ParquetOptions with(Option option) {
        return new ParquetOptions(option.among(given));
    }

    /** Casts some columns, by their names, to types such as {@code DOUBLE}. Unlike the types that Akkord chooses, these may round values. */
    public ParquetOptions types(Map<String, String> types) {
        return with(Option.ofMap("types", types));
    }

    /** Whether a column {@code file_row_number} has the position of each row in its file, from 0. Default: no. */
    public ParquetOptions fileRowNumber(boolean isColumn) {
        return with("file_row_number", isColumn);
    }
}

package io.akkord.table.schema;

import io.akkord.storage.Compression;
import io.akkord.storage.internal.StorageAccess;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Lists the file formats in which a table can be written. */
public enum OutputFormat {
    /** Writes Apache Parquet, which preserves column types. */
    PARQUET(".parquet"),
    /** Writes comma-separated values in UTF-8, with a header row. */
    CSV(".csv"),
    /** Writes tab-separated values in UTF-8, with a header row. */
    TSV(".tsv"),
    /**
     * Writes one JSON object per line, or a single array if the file name ends in {@code .json}. NaN and infinities are
     * written as strings.
     */
    JSON(".jsonl", ".json", ".ndjson");

    private final List<String> endings;

    OutputFormat(String... endings) {
        this.endings = List.of(endings);
    }

    /** Returns the default file extension, including the dot. */
    public String ending() {
        return endings.getFirst();
    }

    /**
     * Returns the format for a file name's extension, ignoring case. Text formats may have an additional compression
     * extension, such as {@code .gz}.
     *
     * @throws TableException if the extension is not recognized
     */
    public static OutputFormat ofName(String file) {
        String name = file.toLowerCase(Locale.ROOT);
        String plain = Compression.ofName(name) == Compression.ZIP ? name : StorageAccess.INSTANCE.withoutEnding(name);
        return Stream.of(values())
                .filter(format -> format.endings.stream().anyMatch((format == PARQUET ? name : plain)::endsWith))
                .findFirst()
                .orElseThrow(() -> new TableException("the name " + file
                        + " does not indicate a format; it must end in .parquet, or in .csv, .tsv, .json or .jsonl,"
                        + " optionally followed by .gz, .zst, .bz2 or .xz"));
    }
}

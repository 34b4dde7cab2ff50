package io.akkord.table.schema;

import io.akkord.storage.Compression;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** How a table is written. */
public enum OutputFormat {
    PARQUET(".parquet"),
    /** In UTF-8, with a header. */
    CSV(".csv"),
    TSV(".tsv"),
    /** An object on each line; a file whose name ends in {@code .json} is one array. NaN and infinities are strings. */
    JSON(".jsonl", ".json", ".ndjson");

    private final List<String> endings;

    OutputFormat(String... endings) {
        this.endings = List.of(endings);
    }

    /** With its dot. */
    public String ending() {
        return endings.get(0);
    }

    /** By the ending of a name; after that of a text may stand one such as {@code .gz}. */
    public static OutputFormat ofName(String file) {
        String name = file.toLowerCase(Locale.ROOT);
        String plain = Compression.ofName(name) == Compression.ZIP ? name : Compression.withoutEnding(name);
        return Stream.of(values())
                .filter(format -> format.endings.stream().anyMatch((format == PARQUET ? name : plain)::endsWith))
                .findFirst()
                .orElseThrow(() -> new TableException("the name " + file
                        + " tells no format; let it end in .parquet, or in .csv, .tsv, .json or .jsonl,"
                        + " after which may stand .gz, .zst, .bz2 or .xz"));
    }
}

package io.akkord.table.internal.source.parquet;

import io.akkord.table.internal.source.GivenOptions;
import io.akkord.table.internal.source.file.ColumnNames;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The options of a table of Parquet files, apart from those of all formats.
 *
 * @param types by the keys of the columns' names
 */
record ParquetSettings(Decoding decoding, Map<String, String> types, boolean hasRowNumbers) {
    static final String ROW_NUMBER = "file_row_number";

    static ParquetSettings of(GivenOptions options) {
        // DuckDB takes these as hints, and they cannot change an answer.
        Stream.of("compression", "parquet_version", "prefetch_strategy", "explicit_cardinality")
                .forEach(options::text);
        options.refuse("encryption_config", "the journal would keep the key; write the files without encryption");
        options.refuse("debug_use_openssl", "encrypted files are not read");
        options.refuse("schema", "columns are matched by name; use types, or iceberg_scan for a table with field ids");
        options.refuse("bound_schema", "it is internal to DuckDB; use types");
        options.refuse("column_statistics", "statistics are taken from the footers");
        options.refuse("allow_empty", "a table without files has no columns");
        List<String> pairs = options.list("types");
        if (pairs.size() % 2 != 0) {
            throw GivenOptions.wrong(
                    "types", String.join(", ", pairs), "names with their types, as in {'id': 'DOUBLE'}");
        }
        Map<String, String> types = new TreeMap<>();
        for (int i = 0; i < pairs.size(); i += 2) {
            types.put(ColumnNames.key(pairs.get(i)), pairs.get(i + 1));
        }
        return new ParquetSettings(
                Decoding.of(options), types, options.flag(ROW_NUMBER).orElse(false));
    }
}

package io.akkord.table.source.sql;

import io.akkord.formats.text.BinaryFormat;
import io.akkord.storage.Compression;
import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import io.akkord.table.format.CsvOptions;
import io.akkord.table.format.JsonOptions;
import io.akkord.table.format.Option;
import io.akkord.table.format.ParquetOptions;
import io.akkord.table.source.TableSource;
import io.akkord.table.source.csv.CsvSource;
import io.akkord.table.source.json.JsonSource;
import io.akkord.table.source.parquet.ParquetSource;
import io.akkord.table.source.text.TextFile;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The formats of files, with their endings and the functions that read them in SQL. */
enum FileFormat {
    PARQUET("parquet|parq|pq", "read_parquet|parquet_scan"),
    CSV("csv|tsv|tab", "read_csv(_auto)?"),
    JSON("json|jsonl|ndjson", "read_(nd)?json(_auto)?");

    private static final Pattern START_OF_JSON = Pattern.compile("\\s*(\\{\\s*[\"}]|\\[\\s*[-\\[\\]{\"\\d])");

    private final Pattern names;
    private final Pattern functions;

    FileFormat(String endings, String functions) {
        this.names = Pattern.compile("(?is).*\\.(" + endings + ")");
        this.functions = Pattern.compile("(?i)" + functions);
    }

    static Optional<FileFormat> ofFunction(String name) {
        return Arrays.stream(values())
                .filter(format -> format.functions.matcher(name).matches())
                .findFirst();
    }

    static Optional<FileFormat> ofName(String name) {
        return Arrays.stream(values())
                .filter(format ->
                        format.names.matcher(Compression.withoutEnding(name)).matches())
                .findFirst();
    }

    /** By the ending of the pattern, else by that of its first file, else by what is in that. */
    static FileFormat of(String pattern) throws IOException {
        Optional<FileFormat> named = ofName(pattern);
        if (named.isPresent()) {
            return named.get();
        }
        Optional<StoredFile> first = Storage.guarded().list(pattern).stream()
                .filter(file -> file.size() > 0)
                .findFirst();
        named = first.flatMap(file -> ofName(file.name()));
        return named.isPresent() || first.isEmpty() ? named.orElse(CSV) : ofContent(first.get());
    }

    TableSource source(List<String> patterns, List<Option> options) {
        return switch (this) {
            case PARQUET -> ParquetSource.of(patterns, new ParquetOptions(options));
            case CSV -> CsvSource.of(patterns, new CsvOptions(options));
            case JSON -> JsonSource.of(patterns, new JsonOptions(options));
        };
    }

    private static FileFormat ofContent(StoredFile file) throws IOException {
        if (BinaryFormat.of(Storage.guarded(), file).equals(Optional.of(BinaryFormat.PARQUET))) {
            return PARQUET;
        }
        String head = new TextFile(file, "ISO-8859-1").head();
        return START_OF_JSON.matcher(head).lookingAt() ? JSON : CSV;
    }
}

package io.akkord.table.internal.source.sql;

import io.akkord.formats.text.BinaryFormat;
import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import io.akkord.storage.internal.Listing;
import io.akkord.storage.internal.StorageAccess;
import io.akkord.storage.internal.TableFormats;
import io.akkord.table.format.AvroOptions;
import io.akkord.table.format.CsvOptions;
import io.akkord.table.format.ExcelOptions;
import io.akkord.table.format.JsonOptions;
import io.akkord.table.format.Option;
import io.akkord.table.format.ParquetOptions;
import io.akkord.table.internal.avro.AvroSource;
import io.akkord.table.internal.excel.ExcelSource;
import io.akkord.table.internal.lake.LakeSource;
import io.akkord.table.internal.source.TableSource;
import io.akkord.table.internal.source.csv.CsvSource;
import io.akkord.table.internal.source.file.FileSet;
import io.akkord.table.internal.source.json.JsonSource;
import io.akkord.table.internal.source.parquet.ParquetSource;
import io.akkord.table.internal.source.text.TextFile;
import io.akkord.table.schema.TableException;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** The formats of files, with their endings and the functions that read them in SQL. */
enum FileFormat {
    PARQUET("parquet|parq|pq", "read_parquet|parquet_scan"),
    AVRO("avro", "read_avro"),

    EXCEL("xls[xmb]|xlt[xm]", "read_xlsx"),
    CSV("csv|tsv|tab", "read_csv(_auto)?"),
    DELTA("(?!)", "delta_scan"),
    ICEBERG("(?!)", "iceberg_scan"),
    JSON("json|jsonl|ndjson", "read_(nd)?json(_auto)?");

    private static final Pattern DOCUMENT = Pattern.compile("(?is)(readme|licen[cs]e)(\\.txt)?|.*\\.(md|rst|html?)");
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
                .filter(format -> format.names
                        .matcher(StorageAccess.INSTANCE.withoutEnding(name))
                        .matches())
                .findFirst();
    }

    /** The folder of a table format is read as that format. */
    static FileFormat of(String pattern) throws IOException {
        try {
            return ofFiles(pattern);
        } catch (TableFormats.TableFolderException table) {
            if (table.format() == TableFormats.Format.HUDI
                    || !table.root().equals(Optional.of(Storage.absolute(pattern)))) {
                throw table;
            }
            return table.format() == TableFormats.Format.DELTA ? DELTA : ICEBERG;
        }
    }

    /** By the ending of the pattern, else by that of its first file, else by what is in that. */
    private static FileFormat ofFiles(String pattern) throws IOException {
        Optional<FileFormat> named = ofName(pattern);
        if (named.isPresent()) {
            return named.get();
        }
        return ofFiles(Listing.preview(Storage.guarded(), pattern).stream()
                .filter(file -> file.size() > 0)
                .toList());
    }

    private static FileFormat ofFiles(List<StoredFile> files) throws IOException {
        for (StoredFile file : files) {
            Optional<FileFormat> named = ofName(file.name());
            if (named.isPresent()) {
                named.get().requireAlike(file, files);
                return named.get();
            }
        }
        return files.isEmpty() ? CSV : ofContent(files.getFirst());
    }

    /** A file with another ending may still be of this format, so the content of the first such file decides. */
    private void requireAlike(StoredFile example, List<StoredFile> files) throws IOException {
        Optional<StoredFile> other = files.stream()
                .filter(file -> !ofName(file.name()).equals(Optional.of(this)))
                .findFirst();
        if (other.isPresent() && (DOCUMENT.matcher(other.get().name()).matches() || ofContent(other.get()) != this)) {
            throw new TableException(
                    "%s is not of the same format as %s; name the files of the table by a pattern such as **/*%s"
                            .formatted(
                                    FileSet.shown(other.get()),
                                    FileSet.shown(example),
                                    example.name()
                                            .substring(StorageAccess.INSTANCE
                                                    .withoutEnding(example.name())
                                                    .lastIndexOf('.'))));
        }
    }

    TableSource source(List<String> patterns, List<Option> options) {
        return switch (this) {
            case PARQUET -> ParquetSource.of(patterns, new ParquetOptions(options));
            case AVRO -> AvroSource.of(patterns, new AvroOptions(options));
            case EXCEL -> ExcelSource.of(patterns, new ExcelOptions(options));
            case CSV -> CsvSource.of(patterns, new CsvOptions(options));
            case DELTA -> LakeSource.of(LakeSource.DELTA, patterns, options);
            case ICEBERG -> LakeSource.of(LakeSource.ICEBERG, patterns, options);
            case JSON -> JsonSource.of(patterns, new JsonOptions(options));
        };
    }

    private static FileFormat ofContent(StoredFile file) throws IOException {
        Optional<FileFormat> binary = BinaryFormat.of(Storage.guarded(), file)
                .map(Map.of(BinaryFormat.PARQUET, PARQUET, BinaryFormat.AVRO, AVRO, BinaryFormat.WORKBOOK, EXCEL)::get);
        if (binary.isPresent()) {
            return binary.get();
        }
        String head = new TextFile(file, Optional.of("ISO-8859-1")).head();
        return START_OF_JSON.matcher(head).lookingAt() ? JSON : CSV;
    }
}

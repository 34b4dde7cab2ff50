package io.akkord.table.internal.delta;

import io.akkord.api.Task;
import io.akkord.api.internal.os.FileNames;
import io.akkord.storage.Storage;
import io.akkord.table.internal.delta.files.DataFileNames;
import io.akkord.table.internal.delta.statistics.FileStatistics;
import io.akkord.table.internal.engine.Sink;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.stage.Output;
import io.akkord.table.internal.value.SqlType;
import io.akkord.table.schema.Column;
import io.akkord.table.schema.TableException;
import io.delta.kernel.types.ArrayType;
import io.delta.kernel.types.DataType;
import io.delta.kernel.types.MapType;
import io.delta.kernel.types.StructField;
import io.delta.kernel.types.StructType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Casts rows to a table's columns and writes them as data files, which no reader sees until a commit lists them.
 *
 * @param checks what each row must meet after the cast
 */
public record DataFileSink(DeltaWrite write, TableDefinition table, List<Check> checks)
        implements Sink<List<LoggedFile>>, Output<List<LoggedFile>, List<LoggedFile>> {
    private static final String OPTIONS = "FORMAT parquet, COMPRESSION snappy, FILE_SIZE_BYTES '256MiB', RETURN_STATS";

    /** A condition in SQL over the table's columns, and the error if it is not true. */
    public record Check(String condition, String message) {}

    private record Written(Path file, long rows, long bytes, Map<?, ?> statistics, Map<?, ?> keys) {}

    @Override
    public Sink<List<LoggedFile>> sink() {
        return this;
    }

    @Override
    public Task<List<LoggedFile>> of(List<Task<List<LoggedFile>>> partitions) {
        return Task.gather(partitions).map(DataFileSink::joined);
    }

    public static List<LoggedFile> joined(List<List<LoggedFile>> files) {
        return files.stream().flatMap(List::stream).toList();
    }

    @Override
    public List<LoggedFile> take(Workspace workspace, String select, List<Column> columns, int partition)
            throws SQLException, IOException {
        List<Written> written = workspace.query(
                statement(select, columns, workspace.newFile("")),
                row -> new Written(
                        Path.of(row.getString("filename")),
                        row.getLong("count"),
                        row.getLong("file_size_bytes"),
                        (Map<?, ?>) row.getObject("column_statistics"),
                        row.getObject("partition_keys") instanceof Map<?, ?> keys ? keys : Map.of()));
        List<LoggedFile> files = new ArrayList<>();
        for (Written each : written) {
            if (workspace.produced(each.rows) > 0) {
                files.add(store(workspace, each, partition));
            }
        }
        return List.copyOf(files);
    }

    /** Fails if rows with these columns can never be written, so that a job learns it before it runs. */
    void requireFitting(List<Column> columns) {
        var _ = statement("", columns, Path.of(""));
    }

    /** Fails like {@link #take} if a value does not fit its column, but stores nothing. */
    void check(Workspace workspace, String select, List<Column> columns) throws SQLException, IOException {
        workspace.query(statement(select, columns, workspace.newFile("")), row -> true);
    }

    private String statement(String select, List<Column> columns, Path folder) {
        DeltaSchema schema = table.mapping();
        RowCast logical = new RowCast(write.location(), schema, StructField::getName);
        RowCast physical = new RowCast(write.location(), schema, schema::physicalName);
        List<Column> own = table.columns();
        List<StructField> stored = table.storedFields();
        List<String> items = new ArrayList<>();
        for (StructField field : stored) {
            String value = schema.isMapped() ? physical.column(field, own) : Sql.name(field.getName());
            items.add((items.isEmpty() ? checked(value) : value) + " AS " + Sql.name(schema.physicalName(field)));
        }
        List<String> keys = table.keyFields().stream().map(this::keyText).toList();
        String options = OPTIONS + (schema.isMapped() ? ", FIELD_IDS {" + fieldIds(stored) + "}" : "");
        if (!keys.isEmpty()) {
            // The hash keeps values apart that differ only in letter case, which a scratch directory may ignore.
            items.add("hash(" + String.join(", ", keys) + ") AS \"#\", "
                    + Sql.list(keys.size(), i -> keys.get(i) + " AS \"#" + i + "\""));
            options += ", PARTITION_BY (\"#\", " + Sql.list(keys.size(), i -> "\"#" + i + "\"") + ")";
        }
        String cast = Sql.list(
                table.schema().fields(), field -> logical.column(field, columns) + " AS " + Sql.name(field.getName()));
        return "COPY (SELECT " + String.join(", ", items) + " FROM (SELECT " + cast + " FROM (" + select + "))) TO "
                + Sql.text(folder) + " (" + options + ")";
    }

    private String checked(String value) {
        String checked = value;
        for (Check check : checks) {
            checked = RowCast.unless("(" + check.condition + "\n) IS NOT TRUE", Sql.text(check.message), checked);
        }
        return checked;
    }

    /** The text of a partition value in the log, between two marks that keep the engine from interpreting it. */
    private String keyText(StructField key) {
        String name = Sql.name(key.getName());
        String type = table.mapping().sqlType(key.getDataType());
        String subject = "The partition column " + key.getName() + " of the Delta table " + write.location();
        if (type.equals("BLOB") || SqlType.parse(type).kind() != SqlType.Kind.SCALAR) {
            throw new TableException(
                    subject + " has the type " + type + "; partition by numbers, texts, dates or times");
        }
        String text = switch (type) {
            case "TIMESTAMP WITH TIME ZONE" ->
                "strftime(make_timestamp(epoch_us(" + name + ")), '%Y-%m-%dT%H:%M:%S.%fZ')";
            case "TIMESTAMP" -> "strftime(" + name + ", '%Y-%m-%d %H:%M:%S.%f')";
            default -> name + "::VARCHAR";
        };
        String isLost = switch (type) {
            case "VARCHAR" -> name + " = ''";
            case "FLOAT", "DOUBLE" -> "NOT isfinite(" + name + ")";
            case "DATE", "TIMESTAMP", "TIMESTAMP WITH TIME ZONE" -> "year(" + name + ") NOT BETWEEN 1 AND 9999";
            default -> "false";
        };
        String message = Sql.text(subject + " cannot hold the value '") + " || " + name + "::VARCHAR || "
                + Sql.text("'; replace it, for example with NULL");
        return "concat('v', " + RowCast.unless(isLost, message, text) + ", 'v')";
    }

    private String fieldIds(List<StructField> fields) {
        return Sql.list(fields, field -> {
            String within = idsWithin(field.getDataType());
            return Sql.name(table.mapping().physicalName(field)) + ": {__duckdb_field_id: "
                    + field.getMetadata().getLong(DeltaSchema.ID) + (within.isEmpty() ? "" : ", " + within) + "}";
        });
    }

    private String idsWithin(DataType type) {
        Map<String, String> parts = new LinkedHashMap<>();
        if (type instanceof StructType struct) {
            return fieldIds(struct.fields());
        } else if (type instanceof ArrayType list) {
            parts.put("element", idsWithin(list.getElementType()));
        } else if (type instanceof MapType map) {
            parts.put("key", idsWithin(map.getKeyType()));
            parts.put("value", idsWithin(map.getValueType()));
        }
        parts.values().removeIf(String::isEmpty);
        return Sql.list(parts.entrySet(), part -> part.getKey() + ": {" + part.getValue() + "}");
    }

    private LoggedFile store(Workspace workspace, Written written, int partition) throws IOException, SQLException {
        DeltaSchema schema = table.mapping();
        Map<String, String> values = new LinkedHashMap<>();
        for (StructField key : table.keyFields()) {
            String marked = String.valueOf(written.keys.get("#" + values.size()));
            values.put(schema.physicalName(key), marked.substring(1, marked.length() - 1));
        }
        String path = (values.isEmpty() || ignoresCase() ? "" : DataFileNames.folders(values))
                + DataFileNames.newName(write.time(), partition);
        Storage.guarded().write(write.location() + "/" + path, Storage.Content.of(written.file));
        String statistics = new FileStatistics(workspace, written.file, written.rows, written.statistics)
                .of(table.indexedColumns());
        Files.delete(written.file);
        return new LoggedFile(
                path.replace("%", "%25"),
                values,
                written.bytes,
                write.time(),
                Optional.of(statistics),
                Optional.empty());
    }

    /** Such a file system would refuse the second of the directories {@code city=Ulm} and {@code city=ULM}. */
    private boolean ignoresCase() throws IOException {
        return !Storage.isUrl(write.location()) && FileNames.ignoresCase(Path.of(write.location(), "_delta_log"));
    }
}

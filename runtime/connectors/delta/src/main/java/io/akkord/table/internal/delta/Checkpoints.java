package io.akkord.table.internal.delta;

import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import io.akkord.table.internal.delta.statistics.StructStatistics;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.source.parquet.MappedParquet;
import io.akkord.table.internal.source.parquet.TableField;
import io.akkord.table.internal.value.SqlType;
import io.akkord.table.schema.TableException;
import io.delta.kernel.data.FilteredColumnarBatch;
import io.delta.kernel.engine.FileReadResult;
import io.delta.kernel.engine.ParquetHandler;
import io.delta.kernel.expressions.Column;
import io.delta.kernel.expressions.Predicate;
import io.delta.kernel.internal.util.Utils;
import io.delta.kernel.types.StructType;
import io.delta.kernel.utils.CloseableIterator;
import io.delta.kernel.utils.DataFileStatus;
import io.delta.kernel.utils.FileStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;

/**
 * Reads checkpoints for the kernel. DuckDB turns the wanted actions into a temporary JSON file, which is then read like a commit.
 *
 * @param structs is given if the checkpoints have no statistics as JSON, which is all that the kernel reads
 */
record Checkpoints(DeltaLog log, Workspace workspace, Optional<StructStatistics> structs) implements ParquetHandler {
    @Override
    public CloseableIterator<FileReadResult> readParquetFiles(
            CloseableIterator<FileStatus> files, StructType schema, Optional<Predicate> hint) {
        return files.flatMap(file -> read(file.getPath(), schema));
    }

    private CloseableIterator<FileReadResult> read(String path, StructType schema) {
        List<TableField> fields = new DeltaSchema("none").fields(schema);
        try {
            Path json = workspace.newFile(".json");
            if (!copyWithStructs(log.find(path), fields, json)) {
                copy(log.find(path), fields, i -> "c" + i, json);
            }
            return new LogActions(new DeltaLog(Storage.unguarded(), json.toString()), log.spellings())
                    .readJsonFiles(
                            Utils.singletonCloseableIterator(FileStatus.of(DeltaLog.ROOT, Files.size(json), 0)),
                            schema,
                            Optional.empty())
                    .map(batch -> new FileReadResult(batch, path));
        } catch (IOException | SQLException e) {
            throw log.failure(new IllegalStateException("the checkpoint " + path, e));
        }
    }

    /** Returns false if no statistics are to be converted, or they are of columns whose types have changed since. */
    private boolean copyWithStructs(StoredFile file, List<TableField> fields, Path json) throws IOException {
        int add = fields.stream().map(TableField::name).toList().indexOf("add");
        if (structs.isEmpty()
                || add < 0
                || fields.get(add).children().stream()
                        .noneMatch(member -> member.name().equals("stats"))) {
            return false;
        }
        List<TableField> members = new ArrayList<>(fields.get(add).children());
        members.add(TableField.of(StructStatistics.FIELD, structs.get().type(), TableField.Reading.EXACT));
        List<TableField> wider = new ArrayList<>(fields);
        wider.set(add, TableField.nested("add", SqlType.Kind.STRUCT, members));
        try {
            copy(file, wider, i -> i == add ? structs.get().withJson("c" + i) : "c" + i, json);
            return true;
        } catch (SQLException | TableException otherTypes) {
            return false;
        }
    }

    private void copy(StoredFile file, List<TableField> fields, IntFunction<String> value, Path json)
            throws IOException, SQLException {
        workspace.execute("COPY (SELECT %s FROM (%s) WHERE true IN (%s)) TO %s (FORMAT json)"
                .formatted(
                        Sql.list(
                                fields.size(),
                                i -> value.apply(i) + " AS "
                                        + Sql.name(fields.get(i).name())),
                        MappedParquet.read(workspace, file, fields),
                        Sql.list(fields.size(), i -> "c" + i + " IS NOT NULL"),
                        Sql.text(json)));
    }

    @Override
    public CloseableIterator<DataFileStatus> writeParquetFiles(
            String folder, CloseableIterator<FilteredColumnarBatch> rows, List<Column> statistics) {
        throw KernelFiles.readOnly();
    }

    @Override
    public void writeParquetFileAtomically(String path, CloseableIterator<FilteredColumnarBatch> rows) {
        throw KernelFiles.readOnly();
    }
}

package io.akkord.table.internal.delta;

import io.akkord.storage.Storage;
import io.akkord.table.engine.Sql;
import io.akkord.table.engine.Workspace;
import io.akkord.table.source.parquet.MappedParquet;
import io.akkord.table.source.parquet.TableField;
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
import java.util.List;
import java.util.Optional;

/** Reads checkpoints for the kernel. DuckDB turns the wanted actions into a temporary JSON file, which is then read like a commit. */
record Checkpoints(DeltaLog log, Workspace workspace) implements ParquetHandler {
    @Override
    public CloseableIterator<FileReadResult> readParquetFiles(
            CloseableIterator<FileStatus> files, StructType schema, Optional<Predicate> hint) {
        return files.flatMap(file -> read(file.getPath(), schema));
    }

    private CloseableIterator<FileReadResult> read(String path, StructType schema) {
        List<TableField> fields = new DeltaSchema("none").fields(schema);
        try {
            Path json = workspace.newFile(".json");
            workspace.execute("COPY (SELECT %s FROM (%s) WHERE true IN (%s)) TO %s (FORMAT json)"
                    .formatted(
                            Sql.list(
                                    fields.size(),
                                    i -> "c" + i + " AS "
                                            + Sql.name(fields.get(i).name())),
                            MappedParquet.read(workspace, log.find(path), fields),
                            Sql.list(fields.size(), i -> "c" + i + " IS NOT NULL"),
                            Sql.text(json)));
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

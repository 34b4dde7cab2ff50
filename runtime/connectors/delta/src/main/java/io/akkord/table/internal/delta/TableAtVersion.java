package io.akkord.table.internal.delta;

import com.fasterxml.jackson.databind.JsonNode;
import io.akkord.storage.StoredFile;
import io.akkord.table.internal.delta.statistics.StructStatistics;
import io.akkord.table.internal.engine.Workspace;
import io.delta.kernel.data.ColumnarBatch;
import io.delta.kernel.data.FilteredColumnarBatch;
import io.delta.kernel.data.Row;
import io.delta.kernel.defaults.internal.json.JsonUtils;
import io.delta.kernel.engine.FileReadResult;
import io.delta.kernel.internal.InternalScanFileUtils;
import io.delta.kernel.internal.ScanImpl;
import io.delta.kernel.internal.SnapshotImpl;
import io.delta.kernel.internal.TableConfig;
import io.delta.kernel.internal.actions.AddFile;
import io.delta.kernel.internal.util.Utils;
import io.delta.kernel.types.StringType;
import io.delta.kernel.types.StructType;
import io.delta.kernel.utils.CloseableIterator;
import io.delta.kernel.utils.FileStatus;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The state that the kernel gets by replaying the log up to a version. */
final class TableAtVersion {
    private final DeltaLog log;
    private final KernelEngine engine;
    private final SnapshotImpl snapshot;

    TableAtVersion(DeltaLog log, long version, Workspace workspace) throws IOException {
        this.log = log;
        this.snapshot = log.snapshot(
                version, new KernelEngine(log, Optional.of(new Checkpoints(log, workspace, Optional.empty()))));
        TableDefinition table = definition();
        this.engine = new KernelEngine(
                log,
                Optional.of(new Checkpoints(
                        log,
                        workspace,
                        table.hasOnlyStructStatistics()
                                ? Optional.of(new StructStatistics(table.indexedColumns()))
                                : Optional.empty())));
    }

    TableDefinition definition() {
        return TableDefinition.of(snapshot);
    }

    <T> T setting(TableConfig<T> setting) {
        try {
            return setting.fromMetadata(snapshot.getMetadata());
        } catch (RuntimeException e) {
            throw log.failure(e);
        }
    }

    /** The last version that an application has committed with a transaction identifier. */
    OptionalLong versionOf(String application) {
        try {
            return snapshot.getLatestTransactionVersion(engine, application).stream()
                    .mapToLong(Long::longValue)
                    .findFirst();
        } catch (RuntimeException e) {
            throw log.failure(e);
        }
    }

    /** The version of the checkpoint from which the replay began, or 0. */
    long checkpoint() {
        return snapshot.getLogSegment().getCheckpointVersionOpt().orElse(0L);
    }

    DeltaSnapshot forReading() {
        return new DeltaSnapshot(log, snapshot.getVersion(), definition(), this::forEachFile);
    }

    List<LoggedFile> files(Predicate<LoggedFile> isWanted) throws IOException {
        List<LoggedFile> files = new ArrayList<>();
        forEachFile(file -> {
            if (isWanted.test(file)) {
                files.add(file);
            }
        });
        return files;
    }

    void forEachFile(Consumer<LoggedFile> action) throws IOException {
        forEachRow(
                () -> ((ScanImpl) snapshot.getScanBuilder().build()).getScanFiles(engine, true),
                row -> action.accept(
                        LoggedFile.of(new AddFile(row.getStruct(InternalScanFileUtils.ADD_FILE_ORDINAL)))));
    }

    /** Passes on what a checkpoint holds, which includes the removals within the table's retention period. */
    void forEachAction(Consumer<JsonNode> action) throws IOException {
        forEachRow(
                () -> snapshot.getCreateCheckpointIterator(engine),
                row -> action.accept(TableDefinition.parse(JsonUtils.rowToJson(row))));
    }

    /** Passes on the paths of the files that hold the actions of a V2 checkpoint. */
    void forEachSidecar(StoredFile checkpoint, Consumer<String> action) throws IOException {
        StructType schema = new StructType().add("sidecar", new StructType().add("path", StringType.STRING));
        CloseableIterator<FileStatus> file = Utils.singletonCloseableIterator(
                FileStatus.of(DeltaLog.FOLDER + checkpoint.name(), checkpoint.size(), 0));
        CloseableIterator<ColumnarBatch> batches = checkpoint.name().endsWith(".json")
                ? engine.getJsonHandler().readJsonFiles(file, schema, Optional.empty())
                : engine.getParquetHandler()
                        .readParquetFiles(file, schema, Optional.empty())
                        .map(FileReadResult::getData);
        forEachRow(() -> batches.map(batch -> new FilteredColumnarBatch(batch, Optional.empty())), row -> {
            if (!row.isNullAt(0)) {
                action.accept(row.getStruct(0).getString(0));
            }
        });
    }

    private void forEachRow(Supplier<CloseableIterator<FilteredColumnarBatch>> source, Consumer<Row> action)
            throws IOException {
        try (CloseableIterator<FilteredColumnarBatch> batches = source.get()) {
            while (batches.hasNext()) {
                batches.next().getRows().toInMemoryList().forEach(action);
            }
        } catch (RuntimeException e) {
            throw log.failure(e);
        }
    }
}

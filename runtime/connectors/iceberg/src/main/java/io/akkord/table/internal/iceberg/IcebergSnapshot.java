package io.akkord.table.internal.iceberg;

import io.akkord.storage.Storage;
import io.akkord.storage.internal.store.Concurrently;
import io.akkord.table.internal.lake.DeletionVector;
import io.akkord.table.internal.lake.LakeSnapshot;
import io.akkord.table.internal.lake.LakeSource;
import io.akkord.table.internal.scan.Filter;
import io.akkord.table.internal.source.parquet.Deletes;
import io.akkord.table.internal.source.parquet.TableField;
import io.akkord.table.schema.TableException;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutorService;
import org.apache.iceberg.BaseTable;
import org.apache.iceberg.ContentFile;
import org.apache.iceberg.DeleteFile;
import org.apache.iceberg.FileContent;
import org.apache.iceberg.FileFormat;
import org.apache.iceberg.FileScanTask;
import org.apache.iceberg.HistoryEntry;
import org.apache.iceberg.PartitionField;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.SnapshotRef;
import org.apache.iceberg.StaticTableOperations;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableScan;
import org.apache.iceberg.io.CloseableIterable;
import org.apache.iceberg.types.Types;
import org.jspecify.annotations.Nullable;

/** One snapshot of an Iceberg table. */
final class IcebergSnapshot implements LakeSnapshot {
    private final String location;
    private final MetadataFile file;
    private final TableMetadata metadata;

    /** A table that was never written to has none. */
    private final @Nullable Snapshot snapshot;

    private final Schema schema;
    private final IcebergSchema types;
    private final List<TableField> fields;
    private final IcebergFiles files;
    private final Map<String, Deletes> deleteFiles = new HashMap<>();

    IcebergSnapshot(LakeSource source, MetadataFile file, Storage storage) throws IOException {
        LakeSource.Choice choice = source.choice();
        this.location = source.location();
        this.file = file;
        this.metadata = file.metadata();
        Optional<SnapshotRef> ref = choice.ref().map(this::ref);
        Optional<Snapshot> chosen = choice.snapshot()
                .or(() -> ref.map(SnapshotRef::snapshotId))
                .or(() -> choice.time().map(this::idAt))
                .map(this::withId);
        this.snapshot = chosen.orElse(metadata.currentSnapshot());
        // A branch has the table's current schema, as in Spark.
        this.schema = chosen.filter(any -> ref.map(SnapshotRef::isTag).orElse(true))
                .map(this::schemaOf)
                .orElse(metadata.schema());
        this.types = new IcebergSchema(metadata);
        this.fields = types.fields(schema.columns());
        this.files =
                snapshot != null && choice.mayBeMoved() ? file.filesOf(snapshot, storage) : new IcebergFiles(storage);
        if (metadata.properties().containsKey("encryption.key-id")) {
            throw refusal("uses encryption, which is not supported");
        }
    }

    private SnapshotRef ref(String name) {
        return Optional.ofNullable(metadata.ref(name))
                .orElseThrow(() -> refusal("has no branch or tag '" + name + "'; it has "
                        + new TreeSet<>(metadata.refs().keySet())));
    }

    private long idAt(Instant time) {
        return metadata.snapshotLog().stream()
                .filter(entry -> !Instant.ofEpochMilli(entry.timestampMillis()).isAfter(time))
                .map(HistoryEntry::snapshotId)
                .reduce((earlier, later) -> later)
                .orElseThrow(() -> refusal("has no snapshot at or before " + time + "; it may have expired"));
    }

    private Snapshot withId(long id) {
        return Optional.ofNullable(metadata.snapshot(id))
                .orElseThrow(() -> refusal("has no snapshot " + id + "; it may have expired"));
    }

    private Schema schemaOf(Snapshot chosen) {
        return Optional.ofNullable(chosen.schemaId())
                .map(metadata.schemasById()::get)
                .orElse(metadata.schema());
    }

    @Override
    public String version() {
        return snapshot == null ? "its creation" : "snapshot " + snapshot.snapshotId();
    }

    @Override
    public List<TableField> fields() {
        return fields;
    }

    @Override
    public List<String> guesses() {
        return file.guesses();
    }

    @Override
    public List<DataFile> files(Filter filter) throws IOException {
        if (snapshot == null) {
            return List.of();
        }
        ExecutorService threads = Concurrently.newThreads();
        try (CloseableIterable<FileScanTask> tasks =
                scan(snapshot, filter).planWith(threads).planFiles()) {
            List<DataFile> found = new ArrayList<>();
            for (FileScanTask task : tasks) {
                found.add(new DataFile(
                        parquetUrl(task.file()),
                        task.file().fileSizeInBytes(),
                        task.file().recordCount(),
                        constants(task),
                        task.deletes().stream()
                                .sorted(Comparator.comparing(DeleteFile::location))
                                .map(this::deletes)
                                .toList(),
                        task.file().location(),
                        Objects.requireNonNullElse(task.file().dataSequenceNumber(), 0L)));
            }
            return found;
        } catch (RuntimeException e) {
            throw IcebergFormat.failure(location, e);
        } finally {
            threads.shutdownNow();
        }
    }

    private TableScan scan(Snapshot chosen, Filter filter) {
        TableScan scan =
                new BaseTable(new StaticTableOperations(metadata, files, null), location, report -> {}).newScan();
        if (!chosen.equals(metadata.currentSnapshot()) || !schema.sameSchema(metadata.schema())) {
            scan = scan.useSnapshot(chosen.snapshotId());
        }
        // With residuals, the library also drops the delete files whose own rows do not match the filter.
        return scan.filter(new IcebergFilter(scan.schema(), metadata.schema()).of(filter))
                .ignoreResiduals();
    }

    /** Files that were imported from a Hive table lack the columns of their partition. */
    private Map<Integer, String> constants(FileScanTask task) {
        Map<Integer, String> constants = new TreeMap<>();
        List<PartitionField> keys = task.spec().fields();
        for (int i = 0; i < keys.size(); i++) {
            Types.NestedField column = schema.asStruct().field(keys.get(i).sourceId());
            if (column != null && keys.get(i).transform().isIdentity()) {
                constants.put(
                        schema.columns().indexOf(column),
                        IcebergSchema.sql(column.type(), task.partition().get(i, Object.class)));
            }
        }
        return constants;
    }

    private Deletes deletes(DeleteFile deleted) {
        if (deleted.format() == FileFormat.PUFFIN) {
            return new DeletionVector(
                    LakeSource.ICEBERG,
                    files.url(deleted.location()),
                    deleted.referencedDataFile(),
                    deleted.contentOffset(),
                    Math.toIntExact(deleted.contentSizeInBytes()),
                    deleted.recordCount());
        }
        return deleteFiles.computeIfAbsent(
                deleted.location(),
                any -> deleted.content() == FileContent.EQUALITY_DELETES
                        ? new Deletes.ByEquality(parquetUrl(deleted), types.fieldsWithIds(deleted.equalityFieldIds()))
                        : new Deletes.ByPosition(parquetUrl(deleted)));
    }

    private String parquetUrl(ContentFile<?> content) {
        if (content.format() != FileFormat.PARQUET) {
            throw refusal("has " + content.location() + " in the format " + content.format()
                    + ", and only Parquet is supported");
        }
        return files.url(content.location());
    }

    private TableException refusal(String reason) {
        return new TableException("The Iceberg table " + location + " " + reason);
    }
}

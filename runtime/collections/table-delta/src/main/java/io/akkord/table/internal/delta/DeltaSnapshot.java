package io.akkord.table.internal.delta;

import io.akkord.table.engine.Sql;
import io.akkord.table.internal.lake.DeletionVector;
import io.akkord.table.internal.lake.LakeSnapshot;
import io.akkord.table.internal.lake.LakeSource;
import io.akkord.table.internal.scan.Bounds;
import io.akkord.table.internal.scan.Filter;
import io.akkord.table.internal.scan.Value;
import io.akkord.table.source.file.ColumnNames;
import io.akkord.table.source.parquet.Deletes;
import io.akkord.table.source.parquet.TableField;
import io.delta.kernel.Snapshot;
import io.delta.kernel.data.FilteredColumnarBatch;
import io.delta.kernel.data.Row;
import io.delta.kernel.internal.InternalScanFileUtils;
import io.delta.kernel.internal.actions.AddFile;
import io.delta.kernel.internal.util.VectorUtils;
import io.delta.kernel.types.StructField;
import io.delta.kernel.utils.CloseableIterator;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntFunction;

/** One version of a Delta table. */
final class DeltaSnapshot implements LakeSnapshot {
    private final Snapshot snapshot;
    private final KernelEngine engine;
    private final List<TableField> fields;
    private final List<String> physicalNames = new ArrayList<>();
    private final Map<String, Integer> positions = new HashMap<>();
    private final Set<Integer> keys = new TreeSet<>();
    private final Set<String> guesses = new TreeSet<>();

    DeltaSnapshot(Snapshot snapshot, KernelEngine engine) {
        this.snapshot = snapshot;
        this.engine = engine;
        DeltaSchema schema =
                new DeltaSchema(snapshot.getTableProperties().getOrDefault("delta.columnMapping.mode", "none"));
        this.fields = new ArrayList<>(schema.fields(snapshot.getSchema()));
        for (StructField field : snapshot.getSchema().fields()) {
            int position = physicalNames.size();
            physicalNames.add(schema.physicalName(field));
            positions.put(field.getName(), position);
            if (snapshot.getPartitionColumnNames().stream().anyMatch(field.getName()::equalsIgnoreCase)) {
                keys.add(position);
                // The value in the log counts, even if a file has such a column.
                fields.set(position, fields.get(position).storedAs(TableField.NO_ID, List.of()));
            }
        }
    }

    @Override
    public String version() {
        return "version " + snapshot.getVersion();
    }

    @Override
    public List<TableField> fields() {
        return List.copyOf(fields);
    }

    @Override
    public List<String> guesses() {
        return List.copyOf(guesses);
    }

    @Override
    public List<DataFile> files(Filter filter) throws IOException {
        List<DataFile> files = new ArrayList<>();
        try (CloseableIterator<FilteredColumnarBatch> batches =
                snapshot.getScanBuilder().build().getScanFiles(engine, true)) {
            while (batches.hasNext()) {
                for (Row row : batches.next().getRows().toInMemoryList()) {
                    matching(new AddFile(row.getStruct(InternalScanFileUtils.ADD_FILE_ORDINAL)), filter)
                            .ifPresent(files::add);
                }
            }
        } catch (RuntimeException e) {
            throw engine.log().failure(e);
        }
        return files;
    }

    private Optional<DataFile> matching(AddFile added, Filter filter) {
        Map<String, String> partition = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        partition.putAll(VectorUtils.toJavaMap(added.getPartitionValues()));
        // The protocol makes an empty value null, whatever the type.
        IntFunction<Optional<String>> key = position ->
                Optional.ofNullable(partition.get(physicalNames.get(position))).filter(text -> !text.isEmpty());
        Map<Integer, String> constants = new TreeMap<>();
        keys.forEach(position -> constants.put(
                position,
                key.apply(position)
                        .map(text -> constant(fields.get(position), text))
                        .orElse("NULL")));
        DeltaStatistics statistics = DeltaStatistics.parse(added.getStatsJson());
        boolean mayMatch = filter.mayMatch(column -> {
            int position = Objects.requireNonNull(positions.get(column.name()));
            return keys.contains(position)
                    ? Bounds.ofConstant(column.type(), key.apply(position))
                    : statistics.of(physicalNames.get(position), fields.get(position));
        });
        return mayMatch
                ? Optional.of(new DataFile(
                        engine.log().dataUrl(added.getPath()),
                        added.getSize(),
                        statistics.rows(),
                        constants,
                        deletes(added),
                        "",
                        added.getModificationTime()))
                : Optional.empty();
    }

    private String constant(TableField field, String text) {
        if (field.type().equals("TIMESTAMP WITH TIME ZONE") && !text.endsWith("Z")) {
            guesses.add("the log of " + engine.log().location() + " gives no time zone for the partition column "
                    + ColumnNames.quoted(field.name()) + ", so it is read as UTC; else shift it in the query");
            // The engine would take the time zone of the query.
            return Sql.text(Value.parse(field.type(), text)
                    .map(time -> time.asInstant().toString())
                    .orElse(text));
        }
        return field.type().equals("BLOB")
                ? "unhex('" + HexFormat.of().formatHex(text.getBytes(StandardCharsets.UTF_8)) + "')"
                : Sql.text(text);
    }

    private List<Deletes> deletes(AddFile added) {
        return added.getDeletionVector().stream()
                .<Deletes>map(vector -> new DeletionVector(
                        LakeSource.DELTA,
                        engine.log().location(),
                        vector.getStorageType() + vector.getPathOrInlineDv(),
                        vector.getOffset().orElse(-1),
                        vector.getSizeInBytes(),
                        vector.getCardinality()))
                .toList();
    }
}

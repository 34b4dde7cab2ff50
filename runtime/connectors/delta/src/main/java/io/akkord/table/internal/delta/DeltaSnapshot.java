package io.akkord.table.internal.delta;

import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.lake.DeletionVector;
import io.akkord.table.internal.lake.LakeSnapshot;
import io.akkord.table.internal.lake.LakeSource;
import io.akkord.table.internal.scan.Bounds;
import io.akkord.table.internal.scan.Filter;
import io.akkord.table.internal.scan.Value;
import io.akkord.table.internal.source.file.ColumnNames;
import io.akkord.table.internal.source.parquet.Deletes;
import io.akkord.table.internal.source.parquet.TableField;
import io.delta.kernel.types.StructField;
import io.delta.kernel.types.StructType;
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
import java.util.function.Consumer;
import java.util.function.IntFunction;

/** One version of a Delta table. */
final class DeltaSnapshot implements LakeSnapshot {
    /** Passes on the files one at a time, so that only those which a query needs are kept. */
    interface Files {
        void forEach(Consumer<LoggedFile> action) throws IOException;
    }

    private final DeltaLog log;
    private final long version;
    private final Files files;
    private final List<TableField> fields;
    private final List<String> physicalNames = new ArrayList<>();
    private final Map<String, Integer> positions = new HashMap<>();
    private final Set<Integer> keys = new TreeSet<>();
    private final Set<String> guesses = new TreeSet<>();

    DeltaSnapshot(DeltaLog log, long version, TableDefinition definition, Files files) {
        this.log = log;
        this.version = version;
        this.files = files;
        DeltaSchema schema = definition.mapping();
        StructType struct = definition.schema();
        List<String> partitionColumns = definition.partitionColumns();
        this.fields = new ArrayList<>(schema.fields(struct));
        for (StructField field : struct.fields()) {
            int position = physicalNames.size();
            physicalNames.add(schema.physicalName(field));
            positions.put(field.getName(), position);
            if (partitionColumns.stream().anyMatch(field.getName()::equalsIgnoreCase)) {
                keys.add(position);
                // The value in the log counts, even if a file has such a column.
                fields.set(position, fields.get(position).storedAs(TableField.NO_ID, List.of()));
            }
        }
    }

    @Override
    public String version() {
        return "version " + version;
    }

    @Override
    public List<TableField> fields() {
        return List.copyOf(fields);
    }

    void addGuess(String guess) {
        guesses.add(guess);
    }

    @Override
    public List<String> guesses() {
        return List.copyOf(guesses);
    }

    @Override
    public List<DataFile> files(Filter filter) throws IOException {
        List<DataFile> found = new ArrayList<>();
        files.forEach(file -> matching(file, filter).ifPresent(found::add));
        return found;
    }

    private Optional<DataFile> matching(LoggedFile added, Filter filter) {
        Map<String, String> partition = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        partition.putAll(added.partitionValues());
        // The protocol makes an empty value null, whatever the type.
        IntFunction<Optional<String>> key = position ->
                Optional.ofNullable(partition.get(physicalNames.get(position))).filter(text -> !text.isEmpty());
        Map<Integer, String> constants = new TreeMap<>();
        keys.forEach(position -> constants.put(
                position,
                key.apply(position)
                        .map(text -> constant(fields.get(position), text))
                        .orElse("NULL")));
        DeltaStatistics statistics = DeltaStatistics.parse(added.statistics());
        boolean mayMatch = filter.mayMatch(column -> {
            int position = Objects.requireNonNull(positions.get(column.name()));
            return keys.contains(position)
                    ? Bounds.ofConstant(column.type(), key.apply(position))
                    : statistics.of(physicalNames.get(position), fields.get(position));
        });
        return mayMatch
                ? Optional.of(new DataFile(
                        log.dataUrl(added.path()),
                        added.bytes(),
                        statistics.rows(),
                        constants,
                        deletes(added),
                        added.id(),
                        added.modified()))
                : Optional.empty();
    }

    private String constant(TableField field, String text) {
        if (field.type().equals("TIMESTAMP WITH TIME ZONE") && !text.endsWith("Z")) {
            guesses.add("the log of " + log.location() + " gives no time zone for the partition column "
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

    private List<Deletes> deletes(LoggedFile added) {
        return added.deletions().stream()
                .<Deletes>map(vector -> new DeletionVector(
                        LakeSource.DELTA,
                        log.location(),
                        vector.storageType() + vector.pathOrInlineDv(),
                        vector.offset().orElse(-1),
                        vector.sizeInBytes(),
                        vector.cardinality()))
                .toList();
    }
}

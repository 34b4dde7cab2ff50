package io.akkord.table.internal.delta;

import io.akkord.api.Task;
import io.akkord.table.internal.engine.Partition;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.lake.LakeListing;
import io.akkord.table.internal.lake.LakeSnapshot;
import io.akkord.table.internal.lake.LakeTableSource;
import io.akkord.table.internal.scan.Filter;
import io.akkord.table.internal.scan.PrunableSource;
import io.akkord.table.internal.scan.Pushdown;
import io.akkord.table.internal.source.parquet.TableField;
import io.akkord.table.schema.Column;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Reads data files with the columns that their table has after a write, and with the column {@link #FILE}.
 *
 * @param given the files to read; if it is empty, they are taken from the version that the write began with
 * @param ids restricts the files of that version
 */
public record FileScan(
        DeltaWrite write, TableDefinition table, Optional<List<LoggedFile>> given, Optional<List<String>> ids)
        implements LakeTableSource, PrunableSource.Deferred {

    /** The {@linkplain LoggedFile#id ID} of the file that holds a row. */
    static final String FILE = "#file";

    static FileScan ofTable(DeltaWrite write, TableDefinition table) {
        return new FileScan(write, table, Optional.empty(), Optional.empty());
    }

    FileScan only(List<String> wanted) {
        return new FileScan(write, table, given, Optional.of(wanted));
    }

    FileScan of(List<LoggedFile> files) {
        return new FileScan(write, table, Optional.of(files), Optional.empty());
    }

    @Override
    public String location() {
        return write.location();
    }

    @Override
    public Task<Listing> list(long partitionBytes) {
        return Task.literal(listing());
    }

    @Override
    public PrunableSource source(Workspace workspace, long partitionBytes) throws IOException {
        DeltaLog log = write.openLog();
        Optional<Set<String>> wanted = ids.map(Set::copyOf);
        DeltaSnapshot.Files files = given.isPresent()
                ? given.get()::forEach
                : action -> new TableAtVersion(log, write.version(), workspace).forEachFile(file -> {
                    if (wanted.isEmpty() || wanted.get().contains(file.id())) {
                        action.accept(file);
                    }
                });
        return new LakeListing(
                location(),
                new WithFile(new DeltaSnapshot(log, write.version(), table, files)),
                workspace,
                partitionBytes);
    }

    /** Returns a query for all rows within the current task. Only the columns that are needed have their values. */
    String open(Workspace workspace, Predicate<String> isNeeded) throws IOException, SQLException {
        Listing listing = source(workspace, Integer.MAX_VALUE).list(Pushdown.EVERYTHING);
        List<Column> columns = listing.facts().columns();
        Set<Integer> needed = IntStream.range(0, columns.size() - 1)
                .filter(i -> isNeeded.test(columns.get(i).name()))
                .boxed()
                .collect(Collectors.toSet());
        List<String> selects = new ArrayList<>();
        for (Partition partition : listing.partitions()) {
            selects.add(partition.open(workspace, columns, needed));
        }
        return "SELECT "
                + Sql.list(
                        columns.size() - 1,
                        i -> "#" + (i + 1) + " AS " + Sql.name(columns.get(i).name())) + " FROM ("
                + Sql.unionAll(selects) + ")";
    }

    private record WithFile(LakeSnapshot snapshot) implements LakeSnapshot {
        @Override
        public String version() {
            return snapshot.version();
        }

        @Override
        public List<TableField> fields() {
            List<TableField> fields = new ArrayList<>(snapshot.fields());
            fields.add(TableField.scalar(FILE, "VARCHAR").storedAs(TableField.NO_ID, List.of()));
            return fields;
        }

        @Override
        public List<DataFile> files(Filter filter) throws IOException {
            int position = snapshot.fields().size();
            List<DataFile> files = new ArrayList<>();
            for (DataFile file : snapshot.files(filter)) {
                Map<Integer, String> constants = new HashMap<>(file.constants());
                constants.put(position, Sql.text(file.recordedPath()));
                files.add(new DataFile(
                        file.url(), file.bytes(), file.rows(), constants, file.deletes(), "", file.sequence()));
            }
            return files;
        }

        @Override
        public List<String> guesses() {
            return snapshot.guesses();
        }
    }
}

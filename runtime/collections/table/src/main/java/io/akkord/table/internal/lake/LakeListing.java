package io.akkord.table.internal.lake;

import io.akkord.storage.StoredFile;
import io.akkord.table.internal.engine.Partition;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.lake.LakeSnapshot.DataFile;
import io.akkord.table.internal.scan.Filter;
import io.akkord.table.internal.scan.PrunableSource;
import io.akkord.table.internal.scan.Pushdown;
import io.akkord.table.internal.scan.Selection;
import io.akkord.table.internal.source.TableFacts;
import io.akkord.table.internal.source.TableSource;
import io.akkord.table.internal.source.file.ColumnNames;
import io.akkord.table.internal.source.file.PartitionPacking;
import io.akkord.table.internal.source.file.Piece;
import io.akkord.table.internal.source.parquet.Decoding;
import io.akkord.table.internal.source.parquet.Deletes;
import io.akkord.table.internal.source.parquet.MappedParquet;
import io.akkord.table.internal.source.parquet.TableField;
import io.akkord.table.schema.TableException;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Makes the partitions of a snapshot from its metadata alone. Tasks read the footers, and skip row groups by them. */
public record LakeListing(String location, LakeSnapshot snapshot, Workspace workspace, long partitionBytes)
        implements PrunableSource {
    private static final int COMPRESSION_RATIO = 2;
    private static final long ASSUMED_ROWS = 1_000_000;
    private static final int ASSUMED_BYTES_A_ROW = 20;

    private record Share(DataFile file, long number, long of) {}

    @Override
    public TableSource.Listing outline() throws SQLException {
        return listing(ASSUMED_ROWS, List.of(), Selection.ALL);
    }

    @Override
    public TableSource.Listing list(Pushdown pushdown) throws IOException, SQLException {
        Selection selection = pushdown.selection();
        List<DataFile> files = new ArrayList<>(
                matchingKeys(snapshot.files(selection.firstRows() > 0 ? Filter.ALL : selection.filter()), pushdown));
        files.sort(Comparator.comparingLong(DataFile::sequence).thenComparing(DataFile::url));
        List<Share> shares = new ArrayList<>();
        long expectedRows = 0;
        long certainRows = 0;
        for (DataFile file : files) {
            if (selection.endsWithin(certainRows)) {
                break;
            }
            long count = 1 + Math.max(0, file.bytes() * COMPRESSION_RATIO - 1) / partitionBytes;
            LongStream.range(0, count).forEach(number -> shares.add(new Share(file, number, count)));
            expectedRows += file.rows() < 0 ? file.bytes() / ASSUMED_BYTES_A_ROW : file.rows();
            certainRows += Math.max(
                    0,
                    file.rows()
                            - file.deletes().stream()
                                    .mapToLong(deletes ->
                                            deletes instanceof DeletionVector vector ? vector.rows() : file.rows())
                                    .sum());
        }
        return listing(expectedRows, shares, selection);
    }

    /** A table's partitioning may have changed, so only fields that are constant in every file are keys. */
    private List<DataFile> matchingKeys(List<DataFile> files, Pushdown pushdown) {
        List<TableField> fields = snapshot.fields();
        List<Integer> keys = IntStream.range(0, fields.size())
                .filter(position ->
                        files.stream().allMatch(file -> file.constants().containsKey(position)))
                .boxed()
                .toList();
        return pushdown.matchingKeys(
                files,
                keys.stream().map(position -> fields.get(position).column()).toList(),
                file -> keys.stream()
                        .map(position -> Sql.cast(
                                Objects.requireNonNull(file.constants().get(position)),
                                fields.get(position).type()))
                        .toList(),
                workspace);
    }

    private TableSource.Listing listing(long rows, List<Share> shares, Selection selection) throws SQLException {
        List<String> names = snapshot.fields().stream().map(TableField::name).toList();
        if (names.isEmpty() || !ColumnNames.unique(names).equals(names)) {
            throw new TableException(location + " has the columns " + ColumnNames.shown(names)
                    + ", but a table needs at least one, and names that differ by more than their case");
        }
        return new TableSource.Listing(
                new TableFacts(
                        location + " at " + snapshot.version(),
                        TableField.columns(snapshot.fields(), workspace),
                        rows,
                        List.of(),
                        false,
                        snapshot.guesses()),
                PartitionPacking.packFiles(
                                shares, share -> share.file.bytes() * COMPRESSION_RATIO / share.of, partitionBytes)
                        .stream()
                        .map(group -> partition(group, selection))
                        .toList(),
                0);
    }

    private Partition partition(List<Share> shares, Selection selection) {
        Map<Deletes, Integer> deletes = new LinkedHashMap<>();
        List<MappedParquet.Part> parts = new ArrayList<>();
        for (Share share : shares) {
            DataFile file = share.file;
            parts.add(new MappedParquet.Part(
                    new Piece(new StoredFile(file.url(), file.bytes(), ""), share.number, share.number + 1, List.of()),
                    share.of,
                    new TreeMap<>(file.constants()),
                    file.deletes().stream()
                            .map(each -> deletes.computeIfAbsent(each, any -> deletes.size()))
                            .toList(),
                    file.deletes().isEmpty() ? "" : file.recordedPath()));
        }
        return new MappedParquet(
                snapshot.fields(), Decoding.DEFAULT, selection, List.copyOf(parts), List.copyOf(deletes.keySet()));
    }
}

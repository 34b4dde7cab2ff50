package io.akkord.table.internal.source.parquet;

import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import io.akkord.storage.internal.store.Concurrently;
import io.akkord.table.internal.engine.Partition;
import io.akkord.table.internal.engine.ScanStatistics;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.source.file.FileSet;
import io.akkord.table.internal.source.file.Piece;
import io.akkord.table.schema.Column;
import io.akkord.table.schema.TableException;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Whole Parquet files and runs of row groups, which DuckDB reads. */
public record ParquetPartition(List<Run> runs) implements Partition {
    /** The footers of all remote files of a partition are in memory at once. */
    private static final int MOST_MERGED = 4;

    /**
     * @param piece in rows
     * @param schema files with the same number have the same columns
     * @param positions for each column of the file, which one of the table it is; empty if it has just the table's
     */
    public record Run(Piece piece, boolean isWholeFile, int schema, List<Integer> positions) {
        boolean isScannedWith(Run other) {
            return isWholeFile
                    && other.isWholeFile
                    && schema == other.schema
                    && piece.pathValues().equals(other.piece.pathValues());
        }

        int position(int inFile) {
            return positions.isEmpty() ? inFile : positions.get(inFile);
        }
    }

    /** Returns one partition for all, if they are few and of this kind. One scan costs the engine less than a union of several. */
    public static List<Partition> merged(List<Partition> all) {
        if (all.size() > MOST_MERGED || !all.stream().allMatch(ParquetPartition.class::isInstance)) {
            return all;
        }
        return List.of(new ParquetPartition(all.stream()
                .flatMap(each -> ((ParquetPartition) each).runs.stream())
                .toList()));
    }

    @Override
    public String open(Workspace workspace, List<Column> columns, Set<Integer> needed) throws IOException {
        LocalParquet local = new LocalParquet(workspace);
        Map<StoredFile, Optional<Path>> inPlace = new HashMap<>();
        for (Run run : runs) {
            inPlace.put(run.piece().file(), local.use(run.piece().file()));
        }
        Storage storage = Storage.guarded();
        List<StoredFile> copied = inPlace.entrySet().stream()
                .filter(file -> file.getValue().isEmpty())
                .map(Map.Entry::getKey)
                .toList();
        List<Footer> footers = Concurrently.map(copied, file -> Footer.read(storage, file));
        List<String> scans = new ArrayList<>();
        List<Path> files = new ArrayList<>();
        for (int i = 0; i < runs.size(); i++) {
            Run run = runs.get(i);
            Optional<Path> path = inPlace.getOrDefault(run.piece().file(), Optional.empty());
            files.add(
                    path.isPresent()
                            ? path.get()
                            : local.copy(excerpt(
                                    run, footers.get(copied.indexOf(run.piece().file())), needed)));
            if (i + 1 == runs.size() || !run.isScannedWith(runs.get(i + 1))) {
                scans.add(select(run, files, columns, needed)
                        + (run.isWholeFile() || path.isEmpty()
                                ? ""
                                : " WHERE file_row_number BETWEEN "
                                        + run.piece().from() + " AND "
                                        + (run.piece().to() - 1)));
                files.clear();
            }
        }
        local.fetch();
        return scans.isEmpty() ? Sql.empty(columns) : "FROM (" + Sql.unionAll(scans) + ")";
    }

    @Override
    public long count() {
        return runs.stream()
                .mapToLong(run -> run.piece().to() - run.piece().from())
                .sum();
    }

    @Override
    public Partition keeping(Predicate<List<String>> wanted, List<Column> columns) {
        return new ParquetPartition(runs.stream()
                .filter(run -> wanted.test(run.piece().constants(columns)))
                .toList());
    }

    @Override
    public Optional<TableException> diagnose(Workspace workspace, List<Column> columns, SQLException failure)
            throws IOException {
        Set<Integer> all = IntStream.range(0, columns.size()).boxed().collect(Collectors.toSet());
        for (Run run : runs) {
            try {
                workspace.execute("SELECT max(hash(COLUMNS(*))) FROM ("
                        + new ParquetPartition(List.of(run)).open(workspace, columns, all) + ")");
            } catch (SQLException e) {
                return Optional.of(unreadable(run.piece().file(), e));
            }
        }
        return Optional.empty();
    }

    static TableException unreadable(StoredFile file, SQLException cause) {
        return new TableException(
                FileSet.shown(file) + " cannot be read: "
                        + String.valueOf(cause.getMessage()).lines().findFirst().orElse(""),
                cause);
    }

    private static LocalParquet.Excerpt excerpt(Run run, Footer footer, Set<Integer> needed) {
        BitSet leaves = new BitSet();
        List<SchemaNode> nodes = footer.root().children();
        for (int i = 0; i < nodes.size(); i++) {
            leaves.set(nodes.get(i).leaf(), nodes.get(i).endLeaf(), needed.contains(run.position(i)));
        }
        List<Footer.RowGroup> groups = footer.rowGroups().stream()
                .filter(group -> group.firstRow() >= run.piece().from()
                        && group.firstRow() < run.piece().to())
                .toList();
        return new LocalParquet.Excerpt(run.piece().file(), footer, groups, leaves, new BitSet());
    }

    private static String select(Run run, List<Path> files, List<Column> columns, Set<Integer> needed) {
        Piece piece = run.piece();
        int own = columns.size() - piece.pathValues().size();
        List<String> values = new ArrayList<>();
        for (int i = 0; i < own; i++) {
            boolean isRead = needed.contains(i)
                    && (run.positions().isEmpty() || run.positions().contains(i));
            values.add(Sql.cast(isRead ? "f" + i : "NULL", columns.get(i).type()));
        }
        values.addAll(piece.constants(columns));
        return "SELECT " + Sql.list(values.size(), i -> values.get(i) + " AS c" + i) + " FROM "
                + Decoding.DEFAULT.scan(files, ScanStatistics.option(files.size(), columns))
                + " AS f("
                + Sql.list(run.positions().isEmpty() ? own : run.positions().size(), i -> "f" + run.position(i)) + ")";
    }
}

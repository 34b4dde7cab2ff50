package io.akkord.table.source.parquet;

import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import io.akkord.table.engine.Partition;
import io.akkord.table.engine.Workspace;
import io.akkord.table.schema.Column;
import io.akkord.table.source.GivenOptions;
import io.akkord.table.source.TableFacts;
import io.akkord.table.source.TableSource;
import io.akkord.table.source.file.ColumnNames;
import io.akkord.table.source.file.FileSet;
import io.akkord.table.source.file.PartitionPacking;
import io.akkord.table.source.file.PathColumns;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Makes a listing of one footer after the other, without keeping them. */
final class ParquetSurvey {
    private record Schema(int number, List<Integer> positions) {}

    private record Cut(StoredFile file, Schema schema, long from, long to, boolean isWholeFile, long bytes) {}

    private final FileSet set;
    private final long partitionBytes;
    private final List<StoredFile> files = new ArrayList<>();
    private final Map<ByteBuffer, Schema> schemas = new HashMap<>();
    private final Map<String, Integer> positions = new HashMap<>();
    private final List<ColumnSummary> summaries = new ArrayList<>();
    private final List<Cut> cuts = new ArrayList<>();
    private long rows;

    ParquetSurvey(FileSet set, long partitionBytes) {
        this.set = set;
        this.partitionBytes = partitionBytes;
    }

    void add(StoredFile file, Footer footer) throws IOException, SQLException {
        Schema schema = schemas.get(footer.schema());
        if (schema == null) {
            schema = match(file, describe(file, footer));
            schemas.put(footer.schema(), schema);
        }
        files.add(file);
        for (Footer.RowGroup group : footer.rowGroups()) {
            rows += group.rows();
            for (int leaf = 0; leaf < group.chunks().size(); leaf++) {
                summaries
                        .get(schema.positions.get(footer.columnOfLeaf().get(leaf)))
                        .add(group.chunks().get(leaf), group.rows());
            }
        }
        List<List<Footer.RowGroup>> runs =
                PartitionPacking.pack(footer.rowGroups(), Footer.RowGroup::bytes, partitionBytes);
        for (List<Footer.RowGroup> run : runs) {
            Footer.RowGroup last = run.get(run.size() - 1);
            cuts.add(new Cut(
                    file,
                    schema,
                    run.get(0).firstRow(),
                    last.firstRow() + last.rows(),
                    runs.size() == 1,
                    run.stream().mapToLong(Footer.RowGroup::bytes).sum()));
        }
    }

    TableSource.Listing listing(GivenOptions additional) throws IOException {
        List<Column> columns = columns();
        PathColumns paths = new PathColumns(set, additional, files, columns);
        List<Integer> all = IntStream.range(0, columns.size()).boxed().toList();
        Function<Cut, ParquetPartition.Run> run = cut -> new ParquetPartition.Run(
                paths.piece(cut.file, cut.from, cut.to),
                cut.isWholeFile,
                cut.schema.number,
                cut.schema.positions.equals(all) ? List.of() : cut.schema.positions);
        List<Partition> partitions = PartitionPacking.packFiles(cuts, Cut::bytes, partitionBytes).stream()
                .<Partition>map(
                        group -> new ParquetPartition(group.stream().map(run).toList()))
                .toList();
        TableFacts facts = new TableFacts(
                set.label(),
                columns,
                rows,
                summaries.stream().map(summary -> summary.statistics(rows)).toList(),
                LocalParquet.inPlace(Storage.guarded(), files.get(0)).isPresent(),
                List.of());
        return paths.listing(facts, partitions);
    }

    private List<Column> columns() {
        return summaries.stream().map(ColumnSummary::column).toList();
    }

    private Schema match(StoredFile file, List<Column> own) {
        List<String> names = ColumnNames.unique(own.stream().map(Column::name).toList());
        if (!files.isEmpty() && !set.unionByName()) {
            ColumnNames.requireSame(
                    files.get(0), columns().stream().map(Column::name).toList(), file, names);
        }
        List<Integer> matched = new ArrayList<>();
        for (int i = 0; i < own.size(); i++) {
            int position = positions.computeIfAbsent(ColumnNames.key(names.get(i)), key -> summaries.size());
            if (position == summaries.size()) {
                summaries.add(new ColumnSummary(names.get(i)));
            }
            summaries.get(position).addType(own.get(i).type(), file);
            matched.add(position);
        }
        return new Schema(schemas.size(), List.copyOf(matched));
    }

    private static List<Column> describe(StoredFile file, Footer footer) throws IOException, SQLException {
        try (Workspace workspace = Workspace.open()) {
            try {
                return workspace.describe(
                        "FROM " + LocalParquet.scan(List.of(LocalParquet.copy(workspace, file, footer, List.of()))));
            } catch (SQLException e) {
                throw ParquetPartition.unreadable(file, e);
            }
        }
    }
}

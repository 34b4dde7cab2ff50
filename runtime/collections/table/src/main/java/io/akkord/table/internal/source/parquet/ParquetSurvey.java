package io.akkord.table.internal.source.parquet;

import io.akkord.storage.StoredFile;
import io.akkord.table.internal.engine.Partition;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.scan.Bounds;
import io.akkord.table.internal.scan.Selection;
import io.akkord.table.internal.source.TableFacts;
import io.akkord.table.internal.source.file.PartitionPacking;
import io.akkord.table.internal.source.file.PathColumns;
import io.akkord.table.internal.source.file.Piece;
import io.akkord.table.schema.Column;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Makes a listing of one footer after the other, without keeping them. */
final class ParquetSurvey {
    private record Cut(
            StoredFile file, MergedSchema.FileSchema schema, long from, long to, boolean isWholeFile, long bytes) {}

    private final MergedSchema schema;
    private final Decoding decoding;
    private final Selection selection;
    private final long partitionBytes;
    private final Map<Integer, ColumnSummary> summaries = new HashMap<>();
    private final List<Cut> cuts = new ArrayList<>();
    private boolean hasBrotli;
    private boolean needsInt96Check;
    private long rows;

    ParquetSurvey(MergedSchema schema, Decoding decoding, Selection selection, long partitionBytes) {
        this.schema = schema;
        this.decoding = decoding;
        this.selection = selection;
        this.partitionBytes = partitionBytes;
    }

    boolean isComplete() {
        return selection.endsWithin(rows);
    }

    void add(StoredFile file, Footer footer) throws IOException, SQLException {
        MergedSchema.FileSchema own = schema.add(file, footer);
        hasBrotli |= footer.hasBrotli();
        needsInt96Check |= Int96Check.isNeeded(footer, decoding);
        for (List<Footer.RowGroup> wanted : footer.runs(
                group -> selection.mayInclude(rows + group.firstRow(), column -> bounds(column, own, group)))) {
            wanted.forEach(group -> summarize(group, own));
            for (List<Footer.RowGroup> run : PartitionPacking.pack(wanted, Footer.RowGroup::weight, partitionBytes)) {
                cuts.add(new Cut(
                        file,
                        own,
                        run.get(0).firstRow(),
                        run.get(run.size() - 1).endRow(),
                        run.size() == footer.rowGroups().size(),
                        run.stream().mapToLong(Footer.RowGroup::weight).sum()));
            }
        }
    }

    private Bounds bounds(Column column, MergedSchema.FileSchema own, Footer.RowGroup group) {
        int position = StoredField.find(own.fields(), TableField.scalar(column.name(), column.type()));
        return position < 0
                ? Bounds.UNKNOWN
                : ChunkBounds.of(own.fields().get(position), group, column.type(), decoding);
    }

    private void summarize(Footer.RowGroup group, MergedSchema.FileSchema own) {
        rows += group.rows();
        for (int i = 0; i < own.fields().size(); i++) {
            SchemaNode node = own.fields().get(i).node();
            ColumnSummary summary = summary(own.positions().get(i));
            group.chunks().subList(node.leaf(), node.endLeaf()).forEach(chunk -> summary.add(chunk, group.rows()));
        }
    }

    private ColumnSummary summary(int position) {
        return summaries.computeIfAbsent(position, any -> new ColumnSummary());
    }

    TableFacts facts(String label, List<Column> columns, boolean isLocal, List<String> guesses) {
        return new TableFacts(
                label,
                columns,
                rows,
                IntStream.range(0, columns.size())
                        .mapToObj(i -> summary(i).statistics(columns.get(i).type(), rows))
                        .toList(),
                isLocal && !hasBrotli,
                List.copyOf(guesses));
    }

    /** Prefers {@link ParquetPartition}, which spares a task the footers of local files. */
    List<Partition> partitions(List<TableField> fields, PathColumns paths) {
        boolean isPlain = !hasBrotli && !needsInt96Check && schema.needsOnlyCasts();
        List<Integer> all = IntStream.range(0, fields.size()).boxed().toList();
        Function<Cut, Piece> piece = cut -> paths.piece(cut.file, cut.from, cut.to);
        Function<Cut, ParquetPartition.Run> run = cut -> new ParquetPartition.Run(
                piece.apply(cut),
                cut.isWholeFile,
                cut.schema.number(),
                cut.schema.positions().equals(all) ? List.of() : cut.schema.positions());
        return withEqualRefusals().stream()
                .flatMap(alike -> PartitionPacking.packFiles(alike, Cut::bytes, partitionBytes).stream())
                .<Partition>map(group -> isPlain
                        ? new ParquetPartition(group.stream().map(run).toList())
                        : new MappedParquet(
                                group.isEmpty()
                                        ? fields
                                        : refusing(fields, group.get(0).schema.refusals()),
                                decoding,
                                Selection.ALL,
                                group.stream()
                                        .map(piece)
                                        .map(MappedParquet.Part::ofRows)
                                        .toList(),
                                List.of()))
                .toList();
    }

    /** Returns at least one run of adjacent cuts. The files of a partition share their fields, and so must refuse the same. */
    private List<List<Cut>> withEqualRefusals() {
        List<List<Cut>> runs = new ArrayList<>();
        int start = 0;
        for (int i = 1; i < cuts.size(); i++) {
            if (!cuts.get(i).schema.refusals().equals(cuts.get(start).schema.refusals())) {
                runs.add(cuts.subList(start, i));
                start = i;
            }
        }
        runs.add(cuts.subList(start, cuts.size()));
        return runs;
    }

    /** A field without a stored name is computed from its fallback, and so fails only when a query needs one of its values. */
    private static List<TableField> refusing(List<TableField> fields, Map<Integer, String> refusals) {
        List<TableField> own = new ArrayList<>(fields);
        refusals.forEach((position, refusal) -> own.set(
                position,
                fields.get(position)
                        .storedAs(TableField.NO_ID, List.of())
                        .withFallback("error(" + Sql.text(refusal) + ")")));
        return List.copyOf(own);
    }
}

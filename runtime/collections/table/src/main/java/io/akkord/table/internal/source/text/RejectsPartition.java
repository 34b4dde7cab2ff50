package io.akkord.table.internal.source.text;

import io.akkord.table.internal.engine.Partition;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.source.cell.CellType;
import io.akkord.table.internal.source.file.FileSet;
import io.akkord.table.internal.source.file.Piece;
import io.akkord.table.internal.source.staging.Encoding;
import io.akkord.table.internal.source.staging.StagedRows;
import io.akkord.table.schema.Column;
import java.io.IOException;
import java.util.List;
import java.util.Set;

/**
 * A part of the table of rejects. Rejects that were too many to be kept when they were counted are read from their
 * file again.
 *
 * @param sourceColumns of the table whose rows were rejected
 */
public record RejectsPartition(long scan, SkippingPartition source, List<Column> sourceColumns, List<Range> ranges)
        implements Partition {
    public static final List<Column> COLUMNS = List.of(
            new Column("scan_id", "BIGINT"),
            new Column("file_id", "BIGINT"),
            new Column("file", "VARCHAR"),
            new Column("line", "BIGINT"),
            new Column("column_name", "VARCHAR"),
            new Column("error_type", "VARCHAR"),
            new Column("csv_line", "VARCHAR"),
            new Column("error_message", "VARCHAR"));

    /**
     * The rejects of one piece.
     *
     * @param file the number of its file in the scan
     * @param listed how many of them belong to the table
     */
    public record Range(Piece piece, long file, long rowsBefore, long listed, List<Reject> kept) {}

    @Override
    public String open(Workspace workspace, List<Column> columns, Set<Integer> needed) throws IOException {
        List<Encoding> encodings = columns.stream()
                .map(column -> CellType.of(column.type()).encoding())
                .toList();
        try (StagedRows staged = new StagedRows(workspace, columns, encodings, needed)) {
            for (Range range : ranges) {
                stage(range, staged, workspace);
            }
            return staged.finish();
        }
    }

    private void stage(Range range, StagedRows staged, Workspace workspace) throws IOException {
        if (range.listed <= range.kept.size()) {
            for (int i = 0; i < range.listed; i++) {
                add(range, range.kept.get(i), staged);
            }
            return;
        }
        long end = staged.count() + range.listed;
        SkipListener listener = (cause, text) -> {
            if (staged.count() < end) {
                add(range, source.settings().reject(cause, text), staged);
            }
        };
        source.text().check(range.piece, listener, workspace, sourceColumns);
    }

    private void add(Range range, Reject reject, StagedRows staged) throws IOException {
        List<Object> values = List.of(
                scan,
                range.file,
                FileSet.shown(range.piece.file()),
                range.rowsBefore + reject.row(),
                reject.column(),
                reject.type(),
                reject.text(),
                reject.message());
        for (int i = 0; i < values.size(); i++) {
            if (values.get(i) instanceof Long number) {
                staged.column(i).ifPresent(column -> column.addLong(number));
            } else if (values.get(i) instanceof String text && !text.isEmpty()) {
                staged.column(i).ifPresent(column -> column.addText(text));
            }
        }
        staged.endRow();
    }
}

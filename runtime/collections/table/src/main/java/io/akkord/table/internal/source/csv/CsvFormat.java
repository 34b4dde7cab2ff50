package io.akkord.table.internal.source.csv;

import io.akkord.storage.StoredFile;
import io.akkord.table.internal.source.cell.CellFormat;
import io.akkord.table.internal.source.cell.CellReader;
import io.akkord.table.internal.source.cell.CellType;
import io.akkord.table.internal.source.cell.Cells;
import io.akkord.table.internal.source.file.ColumnNames;
import io.akkord.table.internal.source.staging.ColumnBuffer;
import io.akkord.table.internal.source.staging.Encoding;
import io.akkord.table.internal.source.text.BadRow;
import io.akkord.table.internal.source.text.RowFormat;
import io.akkord.table.internal.source.text.RowOutput;
import io.akkord.table.internal.source.text.TextFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Describes the files of a table, and reads them. Each may have titles, an encoding and an order of columns of its own.
 *
 * @param model the file whose columns all must have; empty if they may lack some
 * @param namesInFiles how the files spell the names of the columns; empty if as the table does
 */
public record CsvFormat(
        CsvSettings settings, List<CellFormat> formats, Optional<StoredFile> model, Optional<List<String>> namesInFiles)
        implements RowFormat {
    private record Target(
            int cell,
            String name,
            CellFormat format,
            CellReader reader,
            ColumnBuffer buffer,
            boolean isNeverNull,
            boolean keepsSpaces) {
        void read(DataRows rows) {
            CsvScanner row = rows.scanner();
            if (keepsSpaces && row.hasTrimmed() && rows.isPaddedText(cell)) {
                if (!reader.read(row.bytes(), row.paddedStart(cell), row.paddedEnd(cell), buffer)) {
                    throw refusal(row);
                }
            } else if ((!rows.isNull(cell) || (isNeverNull && cell < row.cells()))
                    && !reader.read(row.bytes(), row.start(cell), row.end(cell), buffer)
                    && (isNeverNull || !rows.isMissing(cell))) {
                throw refusal(row);
            }
        }

        private BadRow refusal(CsvScanner row) {
            String value = row.text(cell);
            boolean mayMeanNull = format.type().kind() != CellType.Kind.TEXT && !Cells.looksLikeValue(value);
            return BadRow.ofValue(row.row(), name, format, value, mayMeanNull ? "; if it means null, set nullstr" : "");
        }
    }

    @Override
    public List<Encoding> encodings() {
        return formats.stream().map(format -> format.type().encoding()).toList();
    }

    /** The search for a row's start could not tell a delimiter of spaces from padding. */
    @Override
    public boolean canCut(TextFile file) {
        return settings.dialect().escape() == Dialect.NONE
                && settings.skipFooter().orElse(0) == 0
                && !settings.dialect().longSeparator().orElse("").matches(" +");
    }

    @Override
    public long rowStart(TextFile file, long offset) throws IOException {
        long belowHeader = Math.max(offset, CsvLayout.of(file, settings).firstRowEnd());
        return new RowBorders(file.scan(Math.min(file.stored().size(), belowHeader)), settings.dialect()).next();
    }

    @Override
    public long read(TextFile file, long from, long to, RowOutput out) throws IOException {
        CsvLayout layout = CsvLayout.of(file, settings);
        if (layout.names().isEmpty()) {
            return 0;
        }
        List<String> names = namesInFiles.orElseGet(out::names);
        model.ifPresent(first -> ColumnNames.requireSame(first, names, file.stored(), layout.names()));
        try (DataRows rows = new DataRows(file, settings, layout, from, to)) {
            rows.onSkip(out);
            Target[] targets = targets(names, layout, rows, out);
            TotalsWatch totals = copy(rows, targets, out);
            for (Target target : targets) {
                if (target.reader instanceof UnsampledColumn column) {
                    column.requireText(target.name);
                }
            }
            if (to == file.stored().size()
                    && settings.skipFooter().isEmpty()
                    && formats.stream().anyMatch(cells -> cells.type().isNumber())) {
                totals.requireNone(layout);
            }
            return rows.scanner().row();
        }
    }

    private static TotalsWatch copy(DataRows rows, Target[] targets, RowOutput out) throws IOException {
        TotalsWatch totals = new TotalsWatch();
        while (rows.next()) {
            try {
                for (Target target : targets) {
                    target.read(rows);
                }
                totals.see(rows.scanner());
                out.endRow();
            } catch (BadRow bad) {
                rows.reject(bad);
            }
        }
        return totals;
    }

    private Target[] targets(List<String> names, CsvLayout layout, DataRows rows, RowOutput out) {
        Map<String, Integer> cells = ColumnNames.positions(layout.names());
        List<Target> targets = new ArrayList<>();
        for (int i = 0; i < names.size(); i++) {
            String name = names.get(i);
            Integer cell = cells.get(ColumnNames.key(name));
            Optional<ColumnBuffer> needed = out.column(i);
            if (cell != null && (needed.isPresent() || settings.skipsBadRows())) {
                CellFormat written = formats.get(i);
                CellReader reader = needed.isPresent() && written.equals(CellFormat.UNSAMPLED)
                        ? new UnsampledColumn(rows, cell, layout.quoting())
                        : written.reader();
                targets.add(new Target(
                        cell,
                        name,
                        written,
                        reader,
                        settings.skipsBadRows() ? out.checkedColumn(i) : needed.orElseThrow(),
                        settings.notNull().stream().anyMatch(name::equalsIgnoreCase),
                        !settings.trimsText() && written.type().equals(CellType.VARCHAR)));
            }
        }
        return targets.toArray(Target[]::new);
    }
}

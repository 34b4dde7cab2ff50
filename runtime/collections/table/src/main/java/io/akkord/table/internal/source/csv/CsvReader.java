package io.akkord.table.internal.source.csv;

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
 * Reads CSV files. It travels in place of its format only if that alone does not describe them.
 *
 * @param names of the table's columns, as the files spell them
 */
public record CsvReader(CsvFormat format, CsvExtras extras, List<String> names) implements RowFormat {
    private record Target(
            int cell, String name, CellFormat format, CellReader reader, ColumnBuffer buffer, boolean isNeverNull) {
        void read(DataRows rows) {
            CsvScanner row = rows.scanner();
            if ((!rows.isNull(cell) || (isNeverNull && cell < row.cells()))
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
        return format.encodings();
    }

    /** The search for a row's start could not tell a delimiter of spaces from padding. */
    @Override
    public boolean canCut(TextFile file) {
        return format.canCut(file) && !extras.delimiter().matches(" +");
    }

    @Override
    public long rowStart(TextFile file, long offset) throws IOException {
        long belowHeader =
                Math.max(offset, CsvLayout.of(file, format.settings(), extras).firstRowEnd());
        return new RowBorders(
                        file.scan(Math.min(file.stored().size(), belowHeader)),
                        format.settings().dialect(),
                        extras.delimiter())
                .next();
    }

    @Override
    public long read(TextFile file, long from, long to, RowOutput out) throws IOException {
        CsvLayout layout = CsvLayout.of(file, format.settings(), extras);
        if (layout.names().isEmpty()) {
            return 0;
        }
        format.model().ifPresent(first -> ColumnNames.requireSame(first, names, file.stored(), layout.names()));
        try (DataRows rows = new DataRows(file, format.settings(), extras, layout, from, to)) {
            rows.onSkip(out);
            Target[] targets = targets(layout, rows, out);
            TotalsWatch totals = copy(rows, targets, out);
            for (Target target : targets) {
                if (target.reader instanceof UnsampledColumn column) {
                    column.requireText(target.name);
                }
            }
            if (to == file.stored().size()
                    && format.settings().skipFooter().isEmpty()
                    && format.formats().stream().anyMatch(cells -> cells.type().isNumber())) {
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

    private Target[] targets(CsvLayout layout, DataRows rows, RowOutput out) {
        Map<String, Integer> cells = ColumnNames.positions(layout.names());
        List<Target> targets = new ArrayList<>();
        for (int i = 0; i < names.size(); i++) {
            String name = names.get(i);
            Integer cell = cells.get(ColumnNames.key(name));
            Optional<ColumnBuffer> needed = out.column(i);
            if (cell != null && (needed.isPresent() || extras.skipsBadRows())) {
                CellFormat written = format.formats().get(i);
                CellReader reader = needed.isPresent() && written.equals(CellFormat.UNSAMPLED)
                        ? new UnsampledColumn(rows, cell, layout.quoting())
                        : written.reader();
                targets.add(new Target(
                        cell,
                        name,
                        written,
                        reader,
                        extras.skipsBadRows() ? out.checkedColumn(i) : needed.orElseThrow(),
                        extras.notNull().stream().anyMatch(name::equalsIgnoreCase)));
            }
        }
        return targets.toArray(Target[]::new);
    }
}

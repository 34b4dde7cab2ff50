package io.akkord.table.internal.excel;

import io.akkord.table.format.Option;
import io.akkord.table.internal.engine.Partition;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.source.GivenOptions;
import io.akkord.table.internal.source.cell.CellType;
import io.akkord.table.internal.source.file.ColumnNames;
import io.akkord.table.internal.source.file.Piece;
import io.akkord.table.internal.source.staging.StagedRows;
import io.akkord.table.internal.value.Names;
import io.akkord.table.schema.Column;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The sheets that one task reads.
 *
 * @param types of the columns that the sheets have themselves
 */
public record ExcelPartition(List<Option> options, List<CellType> types, List<Sheet> sheets) implements Partition {

    /**
     * @param piece in rows of the sheet
     * @param names of the sheet's columns from the first on
     */
    public record Sheet(Piece piece, int firstColumn, List<String> names) {
        CellRange area() {
            return new CellRange(
                    firstColumn, (int) piece.from(), firstColumn + names.size() - 1, (int) (piece.to() - 1));
        }
    }

    @Override
    public String open(Workspace workspace, List<Column> columns, Set<Integer> needed)
            throws IOException, SQLException {
        ExcelSettings settings = ExcelSettings.of(GivenOptions.of(options));
        List<Column> own = columns.subList(0, types.size());
        Set<Integer> wanted =
                needed.stream().filter(column -> column < own.size()).collect(Collectors.toSet());
        List<String> selects = new ArrayList<>();
        for (Sheet sheet : sheets) {
            try (StagedRows staged = new StagedRows(
                    workspace, own, types.stream().map(CellType::encoding).toList(), wanted)) {
                List<Optional<CellWriter>> writers = writers(sheet, own, staged, settings);
                String rows = Workbook.read(sheet.piece.file(), settings.maxUnpackedBytes(), workbook -> {
                    Workbook.Sheet chosen = workbook.sheet(settings.sheet());
                    String place = SheetSurvey.place(sheet.piece.file(), chosen);
                    SheetRows all = workbook.rows(chosen, sheet.area());
                    for (List<Cell> row = all.next(); !row.isEmpty(); row = all.next()) {
                        for (Cell cell : row) {
                            writers.get(cell.column() - sheet.firstColumn)
                                    .ifPresent(writer -> writer.write(cell, place));
                        }
                        staged.endRow();
                    }
                    return staged.finish();
                });
                selects.add("SELECT *, " + String.join(", ", sheet.piece.constants(columns)) + " FROM (" + rows + ")");
            }
        }
        return selects.isEmpty() ? Sql.empty(columns) : Sql.unionAll(selects);
    }

    /** One for each column of the sheet, and empty if that is not needed. */
    private List<Optional<CellWriter>> writers(
            Sheet sheet, List<Column> own, StagedRows staged, ExcelSettings settings) {
        Map<String, Integer> positions = ColumnNames.positions(Names.of(own));
        return sheet.names.stream()
                .map(name -> {
                    int column = Objects.requireNonNull(positions.get(ColumnNames.key(name)));
                    return staged.column(column)
                            .map(buffer -> new CellWriter(name, types.get(column), buffer, settings));
                })
                .toList();
    }

    @Override
    public Partition keeping(Predicate<List<String>> wanted, List<Column> columns) {
        return new ExcelPartition(
                options,
                types,
                sheets.stream()
                        .filter(sheet -> wanted.test(sheet.piece.constants(columns)))
                        .toList());
    }
}

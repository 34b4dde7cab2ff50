package io.akkord.table.internal.excel;

import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import io.akkord.table.format.ExcelOptions;
import io.akkord.table.format.Option;
import io.akkord.table.internal.engine.Partition;
import io.akkord.table.internal.source.FileSource;
import io.akkord.table.internal.source.GivenOptions;
import io.akkord.table.internal.source.TableFacts;
import io.akkord.table.internal.source.cell.CellType;
import io.akkord.table.internal.source.file.ColumnNames;
import io.akkord.table.internal.source.file.FileSet;
import io.akkord.table.internal.source.file.ListedFiles;
import io.akkord.table.internal.source.file.PartitionPacking;
import io.akkord.table.internal.source.file.PathColumns;
import io.akkord.table.internal.value.Names;
import io.akkord.table.schema.Column;
import io.akkord.table.schema.TableException;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A table of one sheet from each of some workbooks. Listing reads these sheets whole, so no later cell can contradict a type. */
public record ExcelSource(FileSet files, List<Option> options) implements FileSource {

    private static final int COMPRESSION_RATIO = 8;
    private static final int CELL_BYTES = 16;
    private static final int MAX_LAYOUT_GUESSES = 20;

    public static ExcelSource of(List<String> patterns, ExcelOptions options) {
        return GivenOptions.read(options.given(), given -> {
            ExcelSettings.of(given);
            return new ExcelSource(FileSet.of(patterns, given), given.all());
        });
    }

    @Override
    public Listing listNow(long partitionBytes) throws IOException, SQLException {
        GivenOptions given = GivenOptions.of(options);
        ExcelSettings settings = ExcelSettings.of(given);
        // Excel keeps a lock file beside each open workbook.
        ListedFiles listed =
                files.list(Storage.guarded()).where(file -> !file.name().startsWith("~$"));
        List<StoredFile> stored = listed.files();
        List<SheetSurvey> sheets = new ArrayList<>();
        for (StoredFile file : stored) {
            SheetSurvey sheet = Workbook.read(
                    file, settings.maxUnpackedBytes(), workbook -> new SheetSurvey(file, workbook, settings));
            if (sheet.names().isEmpty()) {
                throw new TableException(sheet.place() + " has no values to read; set another sheet or range");
            }
            sheets.add(sheet);
            if (!files.unionByName()) {
                ColumnNames.requireSame(stored.getFirst(), sheets.getFirst().names(), file, sheet.names());
            }
        }
        List<String> guesses = new ArrayList<>(sheets.stream()
                .flatMap(sheet -> sheet.guesses().stream())
                .distinct()
                .limit(MAX_LAYOUT_GUESSES)
                .toList());
        Map<String, CellType> types = types(sheets, settings, guesses);
        List<Column> columns = types.entrySet().stream()
                .map(column -> new Column(column.getKey(), column.getValue().name()))
                .toList();
        PathColumns paths = new PathColumns(files, given, listed, columns);
        List<ExcelPartition.Sheet> pieces = new ArrayList<>();
        for (int i = 0; i < stored.size(); i++) {
            CellRange area = sheets.get(i).area();
            pieces.add(new ExcelPartition.Sheet(
                    paths.piece(stored.get(i), area.firstRow(), area.lastRow() + 1L),
                    area.firstColumn(),
                    sheets.get(i).names()));
        }
        long rows = sheets.stream().mapToLong(SheetSurvey::rows).sum();
        return paths.listing(
                new TableFacts(
                        files.label(),
                        columns,
                        rows,
                        Collections.nCopies(columns.size(), new TableFacts.Statistics(Math.max(1, rows), CELL_BYTES)),
                        false,
                        List.copyOf(guesses)),
                PartitionPacking.packFiles(
                                pieces,
                                sheet ->
                                        COMPRESSION_RATIO * sheet.piece().file().size(),
                                partitionBytes)
                        .stream()
                        .<Partition>map(group -> new ExcelPartition(options, List.copyOf(types.values()), group))
                        .toList());
    }

    private Map<String, CellType> types(List<SheetSurvey> sheets, ExcelSettings settings, List<String> guesses) {
        Map<String, String> spellings = new HashMap<>();
        Map<String, ColumnSurvey> columns = new LinkedHashMap<>();
        for (SheetSurvey sheet : sheets) {
            int column = sheet.area().firstColumn();
            for (String name : sheet.names()) {
                columns.merge(
                        spellings.computeIfAbsent(ColumnNames.key(name), first -> name),
                        sheet.column(column++),
                        ColumnSurvey::merge);
            }
        }
        if (columns.isEmpty() || columns.size() > ColumnNames.LIMIT) {
            throw new TableException(
                    files.label() + " has " + (columns.isEmpty() ? "no workbook" : ColumnNames.TOO_MANY));
        }
        settings.typing()
                .types()
                .forEach(given -> Names.require(given.name(), List.copyOf(columns.keySet()), files.label()));
        Map<String, CellType> types = new LinkedHashMap<>();
        columns.forEach((name, column) -> types.put(name, column.choose(name, settings, guesses)));
        return types;
    }
}

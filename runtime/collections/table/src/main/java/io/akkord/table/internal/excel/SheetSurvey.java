package io.akkord.table.internal.excel;

import io.akkord.storage.StoredFile;
import io.akkord.table.internal.source.cell.Cells;
import io.akkord.table.internal.source.file.ColumnNames;
import io.akkord.table.internal.source.file.FileSet;
import io.akkord.table.schema.TableException;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import javax.xml.stream.XMLStreamException;

/** Reads a whole sheet to find where its table lies, and what its columns hold. */
final class SheetSurvey {

    private static final int HEAD_ROWS = 32;

    private final ExcelSettings settings;
    private final String place;
    private final List<String> guesses = new ArrayList<>();
    private final NavigableMap<Integer, ColumnSurvey> columns = new TreeMap<>();
    private final Map<Integer, String> header = new HashMap<>();
    private List<Cell> lastRow = List.of();
    private List<Cell> lastButNotes = List.of();
    /** The last row, if it follows an empty row and has only text, so that it may name the columns of another table. */
    private List<Cell> possibleHeader = List.of();

    private int notes;
    private int firstRow = CellRange.OPEN;
    private long rows;
    private boolean hasGap;

    SheetSurvey(StoredFile file, Workbook workbook, ExcelSettings settings) throws IOException, XMLStreamException {
        Workbook.Sheet sheet = workbook.sheet(settings.sheet());
        this.settings = settings;
        this.place = place(file, sheet);
        if (settings.sheet().isEmpty() && workbook.sheetNames().size() > 1) {
            guesses.add("only " + place + " is read of " + ColumnNames.shown(workbook.sheetNames())
                    + "; to override, set sheet");
        }
        SheetRows all = workbook.rows(sheet, settings.range());
        List<List<Cell>> head = withoutHeader(readHead(all));
        if (settings.ignoresErrors()) {
            checkGivenTypes(head);
        }
        readData(head, all);
        requireNoTotals();
        if (rows == 0 && settings.sheet().isEmpty() && workbook.sheetNames().size() > 1) {
            throw new TableException(
                    place + " has no rows of data; set sheet to one of " + ColumnNames.shown(workbook.sheetNames()));
        }
        if (workbook.asksForCalculation() && all.hasZeroResult()) {
            guesses.add(
                    "formulas of " + place
                            + " have the saved result 0, which may be a placeholder; open and save the workbook in a spreadsheet program to calculate them");
        }
        all.finish(area())
                .ifPresent(merged -> guesses.add("merged cells such as " + merged + " of " + place
                        + " have their value only in the first cell, and the others are null"));
    }

    static String place(StoredFile file, Workbook.Sheet sheet) {
        return FileSet.shown(file) + ", sheet " + ColumnNames.quoted(sheet.name());
    }

    String place() {
        return place;
    }

    long rows() {
        return rows;
    }

    List<String> guesses() {
        return guesses;
    }

    /** The cells of the data, without titles, header and footer. */
    CellRange area() {
        return columns.isEmpty()
                ? new CellRange(0, 1, -1, 0)
                : new CellRange(
                        columns.firstKey(),
                        firstRow,
                        columns.lastKey(),
                        rows == 0 ? 0 : lastRow.getFirst().row());
    }

    /** One for each column of the {@link #area}. */
    List<String> names() {
        return ColumnNames.unique(IntStream.rangeClosed(area().firstColumn(), area().lastColumn())
                .mapToObj(column -> header.getOrDefault(column, ""))
                .toList());
    }

    /** @param column of the sheet */
    ColumnSurvey column(int column) {
        return columns.computeIfAbsent(column, first -> new ColumnSurvey());
    }

    private List<List<Cell>> readHead(SheetRows all) throws XMLStreamException {
        List<List<Cell>> head = new ArrayList<>();
        for (int i = 0; i < HEAD_ROWS; i++) {
            head.add(all.next());
        }
        head.removeIf(List::isEmpty);
        int titles =
                settings.range().firstRow() > 0 || !settings.header().orElse(true) ? 0 : SheetHead.countTitles(head);
        if (titles > 0) {
            guesses.add("titles above the table are left out (up to " + place + ", row "
                    + head.get(titles - 1).getFirst().row() + "); to override, set range");
        }
        return head.subList(titles, head.size());
    }

    private List<List<Cell>> withoutHeader(List<List<Cell>> table) {
        if (table.isEmpty()) {
            return table;
        }
        List<Cell> first = table.getFirst();
        boolean hasHeader = settings.header()
                .or(() -> SheetHead.startsWithNames(table))
                .orElseThrow(
                        () -> question(
                                first,
                                "may be names, values or a title; set header = true or header = false, or a range that begins below a title"));
        if (!hasHeader) {
            if (settings.header().isEmpty()) {
                guesses.add(place + " has no row of names; to override, set header = true");
            }
            return table;
        }
        if (settings.header().isEmpty()) {
            guesses.add("row " + first.getFirst().row() + " names the columns; to override, set header = false");
        }
        for (Cell cell : first) {
            header.put(cell.column(), cell.text().replace("\0", "").strip());
            columns.put(cell.column(), new ColumnSurvey());
        }
        return table.subList(1, table.size());
    }

    private void checkGivenTypes(List<List<Cell>> head) {
        head.forEach(row -> row.forEach(cell -> column(cell.column())));
        int column = area().firstColumn();
        for (String name : names()) {
            ColumnSurvey survey = column(column++);
            settings.givenType(name).ifPresent(type -> survey.checkAgainst(name, type, settings));
        }
    }

    private void readData(List<List<Cell>> head, SheetRows rest) throws XMLStreamException {
        Iterator<List<Cell>> known = head.iterator();
        Deque<List<Cell>> footer = new ArrayDeque<>();
        for (int previous = 0; ; ) {
            List<Cell> row = known.hasNext() ? known.next() : rest.next();
            if (row.isEmpty()
                    || (previous > 0
                            && row.getFirst().row() > previous + 1
                            && settings.stopsAtEmpty().orElse(false))) {
                return;
            }
            previous = row.getFirst().row();
            footer.add(row);
            if (footer.size() > settings.skipFooter().orElse(0)) {
                add(footer.remove());
            }
        }
    }

    private void add(List<Cell> row) {
        int number = row.getFirst().row();
        if (!possibleHeader.isEmpty() && row.stream().anyMatch(this::isFirstValueBelowText)) {
            askWhereTableEnds(possibleHeader);
        }
        boolean followsGap = rows > 0 && number > lastRow.getFirst().row() + 1;
        if (followsGap) {
            passGap(row);
        }
        possibleHeader = followsGap && row.size() > 1 && SheetHead.isAllText(row) ? row : List.of();
        for (Cell cell : row) {
            column(cell.column()).add(cell, place);
        }
        firstRow = Math.min(firstRow, number);
        lastRow = row;
        boolean isNote = row.size() == 1
                && row.getFirst().isText()
                && row.getFirst().text().strip().contains(" ");
        notes = isNote && rows > 0 && columns.size() > 1 ? notes + 1 : 0;
        lastButNotes = notes > 0 ? lastButNotes : row;
        rows++;
    }

    private void passGap(List<Cell> below) {
        boolean isUnlikeData = isOutOfLine(below)
                || (below.size() == 1 && columns.size() > 1)
                || (SheetHead.isAllText(below)
                        && below.stream()
                                .anyMatch(cell -> !cell.isMissing()
                                        && column(cell.column()).hasValuesButNoText()));
        if (isUnlikeData) {
            askWhereTableEnds(below);
        }
        if (!hasGap) {
            guesses.add("empty rows are left out (" + place + ", row "
                    + (lastRow.getFirst().row() + 1) + "); stop_at_empty = true ends the table there");
        }
        hasGap = true;
    }

    /** Whether a row lies in other columns than the table. One remark beside a row that begins like the others does not count. */
    private boolean isOutOfLine(List<Cell> row) {
        long outside = row.stream()
                .filter(cell -> cell.column() < columns.firstKey() || cell.column() > columns.lastKey())
                .count();
        return outside > 1 || (outside == 1 && row.getFirst().column() != columns.firstKey());
    }

    private boolean isFirstValueBelowText(Cell cell) {
        ColumnSurvey above = columns.get(cell.column());
        return !cell.isText()
                && !cell.isMissing()
                && !cell.isFaulty()
                && above != null
                && above.hasOnlyText()
                && possibleHeader.stream().anyMatch(name -> name.column() == cell.column());
    }

    private void askWhereTableEnds(List<Cell> below) {
        if (settings.stopsAtEmpty().isEmpty() && settings.range().lastRow() == CellRange.OPEN) {
            throw question(
                    below,
                    "follows an empty row, and may be a note or another table; stop_at_empty = true ends"
                            + " the table at its first empty row, stop_at_empty = false continues reading");
        }
    }

    private void requireNoTotals() {
        if (rows > 0
                && settings.skipFooter().isEmpty()
                && settings.range().lastRow() != lastRow.getFirst().row()
                && Cells.isLabelOfTotals(lastButNotes.getFirst().text().strip())) {
            throw question(
                    lastButNotes,
                    "seems to be a row of totals; skip_footer = " + (notes + 1)
                            + " leaves it out, skip_footer = 0 reads it");
        }
    }

    private TableException question(List<Cell> row, String doubt) {
        return new TableException(place + ", row " + row.getFirst().row() + ": "
                + ColumnNames.shown(row.stream().map(Cell::text).toList()) + " " + doubt);
    }
}

package io.akkord.table.internal.excel;

import io.akkord.table.internal.source.file.ColumnNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.xml.stream.XMLStreamException;
import org.jspecify.annotations.Nullable;

/** Streams the rows of a range of a sheet. A row is the list of its cells that are not empty, from left to right. */
final class SheetRows {

    private static final int MAX_COLUMNS = 16_384;
    private static final int MAX_ROW_CHARACTERS = 2 << 20;

    private final XmlPart xml;
    private final CellRange range;
    private final SharedStrings strings;
    private final NumberStyles styles;
    private boolean isInData;
    private boolean hasZeroResult;
    private int row;
    private int column;

    SheetRows(XmlPart xml, CellRange range, SharedStrings strings, NumberStyles styles) throws XMLStreamException {
        this.xml = xml;
        this.range = range;
        this.strings = strings;
        this.styles = styles;
        while (!isInData && xml.next()) {
            isInData = xml.is("sheetData");
        }
    }

    /** Returns the next row that has a value, or an empty list at the end. */
    List<Cell> next() throws XMLStreamException {
        while (isInData && row < range.lastRow() && xml.nextWithin("sheetData")) {
            List<Cell> cells = xml.is("row") ? readRow() : List.of();
            if (!cells.isEmpty()) {
                return cells;
            }
        }
        isInData = false;
        return List.of();
    }

    /** Reads to the end of the sheet, which verifies its checksum, and returns the first merged cells that begin in an area. */
    Optional<String> finish(CellRange area) throws XMLStreamException {
        Optional<String> first = Optional.empty();
        while (xml.next()) {
            if (first.isEmpty() && xml.is("mergeCell")) {
                CellRange merged = CellRange.of(xml.attribute("ref"));
                first = area.contains(merged.firstRow(), merged.firstColumn())
                        ? Optional.of(xml.attribute("ref"))
                        : first;
            }
        }
        return first;
    }

    /** Whether a formula so far was saved with the result 0. */
    boolean hasZeroResult() {
        return hasZeroResult;
    }

    private List<Cell> readRow() throws XMLStreamException {
        String number = xml.attribute("r");
        row = following(row, number.isEmpty() ? row + 1 : Integer.parseInt(number), Integer.MAX_VALUE);
        column = -1;
        List<Cell> cells = new ArrayList<>();
        int characters = 0;
        while (xml.nextWithin("row")) {
            Cell cell = xml.is("c") ? readCell() : null;
            if (cell != null && !cell.text().isEmpty()) {
                cells.add(cell);
                characters += cell.text().length();
            }
            if (characters > MAX_ROW_CHARACTERS) {
                throw new BadWorkbook("row " + row + " has more than " + MAX_ROW_CHARACTERS
                        + " characters, which is the limit; set range to fewer columns");
            }
        }
        return cells;
    }

    private int following(int previous, int next, int limit) {
        if (next <= previous || next >= limit) {
            throw BadWorkbook.damaged("the cells near row " + row + " are out of order or out of bounds");
        }
        return next;
    }

    private @Nullable Cell readCell() throws XMLStreamException {
        String address = xml.attribute("r");
        column = following(column, address.isEmpty() ? column + 1 : CellRange.column(address), MAX_COLUMNS);
        if (!range.contains(row, column)) {
            return null;
        }
        String type = xml.attribute("t");
        String style = xml.attribute("s");
        String value = null;
        String formula = null;
        while (xml.nextWithin("c")) {
            if (xml.is("v")) {
                value = xml.text();
            } else if (xml.is("is")) {
                value = xml.richText();
                type = "str";
            } else if (xml.is("f")) {
                formula = xml.text();
            }
        }
        if (value == null || (value.isEmpty() && !type.equals("str"))) {
            return formula == null ? null : cell(Cell.Kind.UNCALCULATED, "=" + formula);
        }
        hasZeroResult |= formula != null && value.equals("0");
        return switch (type) {
            case "", "n" -> styles.cell(row, column, value, style.isEmpty() ? 0 : Integer.parseInt(style));
            case "s" -> cell(Cell.Kind.TEXT, strings.get(Integer.parseInt(value.strip())));
            case "str", "inlineStr" -> cell(Cell.Kind.TEXT, value);
            case "b" -> cell(Cell.Kind.BOOLEAN, String.valueOf(value.equals("1") || Boolean.parseBoolean(value)));
            case "e" -> cell(Cell.Kind.ERROR, value);
            case "d" -> isoTime(value);
            default ->
                throw BadWorkbook.damaged("a cell in row " + row + " has the unknown type " + ColumnNames.quoted(type));
        };
    }

    private Cell isoTime(String written) {
        String text = written.replaceAll("^T|Z$|(?<=\\.\\d{6})\\d+", "").replaceFirst("T00:00:00(\\.0*)?$", "");
        if (text.startsWith("P")) {
            return cell(Cell.Kind.TEXT, text);
        }
        return text.contains("T")
                ? cell(Cell.Kind.TIMESTAMP, text.replace('T', ' '))
                : cell(text.contains(":") ? Cell.Kind.TIME : Cell.Kind.DATE, text);
    }

    private Cell cell(Cell.Kind kind, String text) {
        return new Cell(row, column, kind, text);
    }
}

package io.akkord.table.internal.excel;

import io.akkord.table.internal.source.cell.Cells;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Tells titles, names and values apart in the first rows of a sheet. Unlike in CSV, each cell says whether it is text. */
final class SheetHead {

    private SheetHead() {}

    /** Titles fill fewer cells than the table. They end with an empty row, or where a row of names follows. */
    static int countTitles(List<List<Cell>> rows) {
        int width = rows.stream().mapToInt(List::size).max().orElse(0);
        int widestTitle = 0;
        for (int i = 1; i < rows.size(); i++) {
            List<Cell> above = rows.get(i - 1);
            List<Cell> row = rows.get(i);
            widestTitle = Math.max(widestTitle, above.size());
            if (row.size() > widestTitle && 2 * row.size() > width && widestTitle <= Math.max(2, width / 2)) {
                boolean isSetOff = row.getFirst().row() > above.getFirst().row() + 1
                        && 2 * widestTitle <= width
                        && above.getFirst().isText();
                boolean isCaptioned = widestTitle == 1 && width > 2 && row.size() == width && isAllText(row);
                List<List<Cell>> table = rows.subList(i, rows.size());
                if (isSetOff
                        || isCaptioned
                        || (isAllText(row) && hasNamesAboveValues(table) && isWiderThan(widestTitle, table))) {
                    return i;
                }
            }
        }
        return 0;
    }

    /** One row with remarks beside the table does not make a title of the header above it. */
    private static boolean isWiderThan(int title, List<List<Cell>> table) {
        return title == 1
                || 2 * table.stream().skip(1).filter(row -> row.size() > title).count() >= table.size() - 1;
    }

    /** Whether the first row has the names of the columns; empty if both readings are plausible. */
    static Optional<Boolean> startsWithNames(List<List<Cell>> table) {
        List<Cell> first = table.get(0);
        Cell corner = first.getFirst();
        boolean mayBeTitle = first.size() == 1
                && table.size() > 1
                && table.get(1).size() > 1
                && table.get(1).getFirst().column() >= corner.column();
        if (mayBeTitle) {
            return Optional.empty();
        }
        if (isAllText(first) || hasNamesAboveValues(table) || hasYearsAboveOthers(table)) {
            return Optional.of(true);
        }
        // Numbers may name the columns after a first column of labels, but hardly the first column before one of text.
        return !corner.isText()
                        && first.stream().anyMatch(Cell::isText)
                        && first.stream().noneMatch(SheetHead::isYear)
                ? Optional.of(false)
                : Optional.empty();
    }

    static boolean isAllText(List<Cell> row) {
        return row.stream().allMatch(Cell::isText);
    }

    /** Words above numbers or dates, or dates above numbers. They must outnumber the plain numbers above numbers. */
    private static boolean hasNamesAboveValues(List<List<Cell>> table) {
        List<Cell> first = table.get(0);
        long numbers = first.stream()
                .filter(top -> top.isNumber() && !isYear(top) && isMostly(Cell::isNumber, top, table))
                .count();
        return first.stream()
                        .filter(top -> top.isText()
                                ? !top.isMissing()
                                        && !Cells.looksLikeValue(top.text())
                                        && isMostly(cell -> !cell.isText(), top, table)
                                : top.kind() == Cell.Kind.DATE && isMostly(Cell::isNumber, top, table))
                        .count()
                > numbers;
    }

    private static boolean hasYearsAboveOthers(List<List<Cell>> table) {
        List<Cell> values = table.get(0).stream().filter(cell -> !cell.isText()).toList();
        return values.size() > 1
                && values.stream().allMatch(top -> isYear(top) && isMostly(cell -> !isYear(cell), top, table));
    }

    private static boolean isYear(Cell cell) {
        return cell.isNumber() && cell.text().matches("(19|20)\\d\\d");
    }

    private static boolean isMostly(Predicate<Cell> test, Cell top, List<List<Cell>> table) {
        int votes = 0;
        for (List<Cell> row : table.subList(1, table.size())) {
            int at = Collections.binarySearch(row, top, Comparator.comparingInt(Cell::column));
            if (at >= 0 && !row.get(at).isMissing()) {
                votes += test.test(row.get(at)) ? 1 : -1;
            }
        }
        return votes > 0;
    }
}

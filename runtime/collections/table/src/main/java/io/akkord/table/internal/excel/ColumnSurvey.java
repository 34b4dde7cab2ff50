package io.akkord.table.internal.excel;

import io.akkord.table.internal.source.cell.CellType;
import io.akkord.table.internal.source.cell.Cells;
import io.akkord.table.internal.source.cell.NumbersInText;
import io.akkord.table.internal.source.file.ColumnNames;
import io.akkord.table.internal.source.file.DriftedTypes;
import io.akkord.table.internal.source.staging.ColumnBuffer;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Finds the type that holds all cells of a column. */
final class ColumnSurvey {

    private static final CellType INTERVAL = new CellType("INTERVAL", CellType.Kind.TEXT, 0, 0);

    /** The first cell of each kind, with its place. */
    private final Map<Cell.Kind, String> examples = new EnumMap<>(Cell.Kind.class);

    private final NumbersInText asText = new NumbersInText();

    private String firstMissing = "";
    private String firstFaulty = "";
    private long faulty;
    private boolean hasWords;
    private Predicate<Cell> fits = cell -> true;

    /** Counts the cells that do not fit a given type as errors too. */
    void checkAgainst(String name, CellType type, ExcelSettings settings) {
        ColumnBuffer scratch = new ColumnBuffer();
        CellWriter writer = new CellWriter(name, type, scratch, settings);
        fits = cell -> {
            scratch.clear();
            return writer.accepts(cell);
        };
    }

    void add(Cell cell, String place) {
        if (cell.isMissing()) {
            firstMissing = firstMissing.isEmpty() ? cell + " of " + place : firstMissing;
        } else if (cell.isFaulty() || !fits.test(cell)) {
            firstFaulty = faulty++ == 0 ? cell + " of " + place : firstFaulty;
        } else {
            hasWords = hasWords || (cell.isText() && !Cells.looksLikeValue(cell.text()));
            if (cell.isText()) {
                asText.add(cell.text());
            }
            if (!examples.containsKey(cell.kind())) {
                examples.put(cell.kind(), cell + " of " + place);
            }
        }
    }

    /** Adds the same column of a later file. */
    ColumnSurvey merge(ColumnSurvey later) {
        later.examples.forEach(examples::putIfAbsent);
        firstMissing = firstMissing.isEmpty() ? later.firstMissing : firstMissing;
        firstFaulty = faulty == 0 ? later.firstFaulty : firstFaulty;
        faulty += later.faulty;
        hasWords |= later.hasWords;
        asText.addAll(later.asText);
        return this;
    }

    boolean hasValuesButNoText() {
        return !examples.isEmpty() && !examples.containsKey(Cell.Kind.TEXT);
    }

    boolean hasOnlyText() {
        return examples.keySet().equals(Set.of(Cell.Kind.TEXT));
    }

    CellType choose(String name, ExcelSettings settings, List<String> guesses) {
        String column = "column " + ColumnNames.quoted(name);
        Optional<CellType> given = settings.givenType(name);
        CellType type = given.orElseGet(
                () -> examples.isEmpty() && !settings.isEmptyText() ? CellType.of("DOUBLE") : commonType());
        boolean isText = type.equals(CellType.VARCHAR);
        if (isText
                && given.isEmpty()
                && !examples.isEmpty()
                && (examples.size() > 1 || !hasWords || asText.misleads())) {
            guesses.add(column + " is text because "
                    + (examples.size() > 1 ? "it mixes " : "the sheet stores it so, as it does ")
                    + String.join(" and ", examples.values())
                    + (examples.containsKey(Cell.Kind.WHOLE)
                                    || examples.containsKey(Cell.Kind.NUMBER)
                                    || asText.misleads()
                            ? DriftedTypes.NUMBERS_AS_TEXT
                            : "")
                    + "; to override, set types");
        }
        if (!isText && !firstMissing.isEmpty()) {
            guesses.add(
                    column + " has nulls for cells like " + firstMissing + "; to override, set its type to VARCHAR");
        }
        if (faulty > 0 && settings.ignoresErrors()) {
            guesses.add(column + " has nulls for " + faulty
                    + " cells with errors or values of another type, the first of which is " + firstFaulty);
        }
        return type;
    }

    private CellType commonType() {
        Set<Cell.Kind> kinds = examples.keySet();
        if (kinds.isEmpty()) {
            return CellType.VARCHAR;
        }
        if (Set.of(Cell.Kind.WHOLE, Cell.Kind.NUMBER).containsAll(kinds)) {
            return CellType.of(kinds.contains(Cell.Kind.NUMBER) ? "DOUBLE" : "BIGINT");
        }
        if (Set.of(Cell.Kind.DATE, Cell.Kind.TIMESTAMP).containsAll(kinds)) {
            return CellType.of(kinds.contains(Cell.Kind.TIMESTAMP) ? "TIMESTAMP" : "DATE");
        }
        if (Set.of(Cell.Kind.TIME, Cell.Kind.DURATION).containsAll(kinds)) {
            return kinds.contains(Cell.Kind.DURATION) ? INTERVAL : CellType.of("TIME");
        }
        return kinds.equals(Set.of(Cell.Kind.BOOLEAN)) ? CellType.of("BOOLEAN") : CellType.VARCHAR;
    }
}

package io.akkord.table.internal.source.csv;

import io.akkord.table.internal.source.cell.Cells;
import io.akkord.table.internal.source.file.ColumnNames;
import io.akkord.table.internal.source.text.BadRow;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Decides whether a first row with numerals above numbers is a header, as in {@code country,2023} or {@code store,1,2,3}.
 * The evidence is what the numerals look like, how they differ from the numbers below, and whether the words beside them
 * fit their own columns.
 */
final class NumeralHeader {
    private static final Pattern PERIOD =
            Pattern.compile("(19|20)\\d\\d((-\\d\\d){0,2}|(0[1-9]|1[0-2])([0-3]\\d)?)|\\d\\d?([./])\\d\\d?\\6\\d{2,4}");

    /** Bands, percentiles, dates and times. */
    private static final Pattern LABEL = Pattern.compile("[\\d.]+ ?([+%]|[-/:] ?\\d.*)|\\d\\d?\\.\\d\\d?\\.\\d{4}");

    private static final Pattern NUMBER = Pattern.compile("[-+]?(?!.*\\.\\d\\d?\\.)[\\d.,' ]+([eE][-+]?\\d+)?");
    private static final Pattern WHOLE = Pattern.compile("-?\\d{1,18}");
    private static final Pattern IDENTIFIER = Pattern.compile("\\p{Ll}[\\p{Ll}_ ]+");
    private static final int LONG_SERIES = 5;

    private final List<Head.Row> table;
    private final Head.Row first;
    private final List<Integer> numerals;

    /** @param numerals the columns in which both the first row and most others have numbers or dates */
    NumeralHeader(List<Head.Row> table, List<Integer> numerals) {
        this.table = table;
        this.first = table.get(0);
        this.numerals = numerals;
    }

    /** @throws BadRow if both readings are plausible */
    boolean isHeader() {
        boolean hasLabels = numerals.stream().anyMatch(this::isLabelAboveNumbers);
        // One cell such as 10+ or 5% may as well be an odd value.
        boolean isOneOddCell =
                numerals.size() == 1 && first.cell(numerals.getFirst()).matches(".*[+%]");
        if ((hasLabels && (!isOneOddCell || words().anyMatch(this::standsOut)))
                || (numerals.size() > 1 && (all(this::isPeriodAboveOther) || areConsecutiveYears()))) {
            return true;
        }
        if (words().anyMatch(column -> below(column).contains(first.cell(column))) || startsRisingColumn()) {
            return false;
        }
        boolean isPeriod = all(column -> isPeriodAboveOther(column) && hasFewPeriods(column));
        boolean isSeries = isSeries(first)
                && 2
                                * table.stream()
                                        .skip(1)
                                        .filter(row -> step(row) == step(first))
                                        .count()
                        < table.size() - 1;
        boolean standsOut = words().anyMatch(this::standsOut);
        boolean isUnlike = all(this::isUnlikeBelow);
        boolean isAboveFractions = table.size() > 2 && all(this::isAboveFractions);
        // pandas numbers the columns of a matrix from 0.
        boolean isTypical = isPeriod
                ? all(column -> below(column).stream().allMatch(cell -> cell.matches("-?\\d{1,2}[.,]\\d*")))
                : first.cell(0).equals("0") && step(first) == 1 && numerals.size() > 2;
        if ((isPeriod || isSeries) && (standsOut || (isAboveFractions && isTypical))) {
            return true;
        }
        boolean countsFromOne = numerals.size() > 2
                && numerals.getFirst() > 0
                && step(first) == 1
                && first.cell(numerals.getFirst()).equals("1");
        if (hasLabels
                || (isPeriod && (first.width() > 1 || isUnlike || isAboveFractions))
                || (isSeries && (isUnlike || isAboveFractions || countsFromOne || numerals.size() >= LONG_SERIES))
                || (standsOut && table.size() > 2 && (isUnlike || isAscending()))) {
            throw new BadRow(
                    BadRow.Kind.FATAL,
                    first.number(),
                    ColumnNames.shown(first.cells())
                            + " may be the names of the columns or a row of values; set header = true or header = false");
        }
        return false;
    }

    private boolean areConsecutiveYears() {
        return step(first) == 1
                && all(column -> PERIOD.matcher(first.cell(column)).matches() && hasFewPeriods(column));
    }

    private boolean hasFewPeriods(int column) {
        return 2 * below(column).stream().filter(PERIOD.asMatchPredicate()).count()
                < below(column).size();
    }

    /** Whether the first column rises from 0 by a constant fraction, as the axis of a curve does. */
    private boolean startsRisingColumn() {
        if (table.size() < 4
                || !first.cell(0).equals("0")
                || !table.stream().limit(4).allMatch(row -> row.cell(0).matches("\\d+(\\.\\d+)?"))) {
            return false;
        }
        double step = Double.parseDouble(table.get(1).cell(0));
        return step != Math.rint(step)
                && IntStream.range(2, 4)
                        .allMatch(i -> Math.abs(Double.parseDouble(table.get(i).cell(0)) - i * step) < step / 100);
    }

    private boolean isLabelAboveNumbers(int column) {
        return LABEL.matcher(first.cell(column)).matches()
                && below(column).stream().filter(Cells::looksLikeValue).allMatch(NUMBER.asMatchPredicate())
                && 2
                                * numerals.stream()
                                        .map(first::cell)
                                        .filter(LABEL.asMatchPredicate())
                                        .count()
                        >= numerals.size();
    }

    private boolean isPeriodAboveOther(int column) {
        String next = below(column).getFirst();
        String cell = first.cell(column);
        return PERIOD.matcher(cell).matches()
                && !PERIOD.matcher(next).matches()
                && (numerals.size() > 1 || NUMBER.matcher(next).matches());
    }

    /** Two numerals count up from 0 or 1; more may rise by any constant step. */
    private boolean isSeries(Head.Row row) {
        return numerals.size() > 2
                ? step(row) > 0
                : step(row) == 1 && row.cell(numerals.getFirst()).matches("[01]");
    }

    /** The constant difference between the whole numbers of a row, or 0 if there is none. */
    private long step(Head.Row row) {
        if (!all(column -> WHOLE.matcher(row.cell(column)).matches())) {
            return 0;
        }
        long[] values =
                numerals.stream().map(row::cell).mapToLong(Long::parseLong).toArray();
        long[] steps = IntStream.range(1, values.length)
                .mapToLong(i -> values[i] - values[i - 1])
                .distinct()
                .toArray();
        return steps.length == 1 ? steps[0] : 0;
    }

    private boolean isAscending() {
        if (numerals.size() < 2 || !all(column -> first.cell(column).matches("\\d+(\\.\\d+)?"))) {
            return false;
        }
        double[] values = numerals.stream()
                .map(first::cell)
                .mapToDouble(Double::parseDouble)
                .toArray();
        return IntStream.range(1, values.length).allMatch(i -> values[i] > values[i - 1]);
    }

    /** An empty corner, or a name in lower case above words that are written otherwise. */
    private boolean standsOut(int column) {
        String cell = first.cell(column);
        return cell.isEmpty()
                ? column == 0 && below(column).size() == table.size() - 1
                : IDENTIFIER.matcher(cell).matches()
                        && !below(column).isEmpty()
                        && below(column).stream().noneMatch(IDENTIFIER.asMatchPredicate());
    }

    private boolean isAboveFractions(int column) {
        return WHOLE.matcher(first.cell(column)).matches()
                && below(column).stream().noneMatch(WHOLE.asMatchPredicate());
    }

    /** Whether most numbers below are much longer or shorter. */
    private boolean isUnlikeBelow(int column) {
        int length = first.cell(column).length();
        return table.size() > 2
                && 2
                                * below(column).stream()
                                        .filter(cell -> Math.abs(cell.length() - length) >= 2)
                                        .count()
                        > below(column).size();
    }

    private boolean all(Predicate<Integer> test) {
        return numerals.stream().allMatch(test);
    }

    private IntStream words() {
        return IntStream.range(0, first.width()).filter(column -> Collections.binarySearch(numerals, column) < 0);
    }

    private List<String> below(int column) {
        return Headers.valuesBelowFirstRow(table, column).toList();
    }
}

package io.akkord.api.internal;

import java.util.List;
import java.util.StringJoiner;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Aligns rows of cells in columns for a terminal. Each column is as wide as its widest cell. */
public final class TextColumns {

    private static final Pattern NO_WIDTH = Pattern.compile("[\\p{Mn}\\p{Me}\\p{Cf}]");
    private static final Pattern DOUBLE_WIDTH = Pattern.compile(
            "[\\u1100-\\u115f\\u2e80-\\ua4cf\\uac00-\\ud7a3\\uf900-\\ufaff\\uff01-\\uff60\\x{1f300}-\\x{1faff}\\x{20000}-\\x{3ffff}]");

    private TextColumns() {}

    /**
     * Returns one line for each row, without trailing blanks.
     *
     * @param rows at least one row; the first one gives the number of columns
     * @param isRightAligned tells by its index whether a column is aligned to the right
     */
    public static List<String> align(List<List<String>> rows, IntPredicate isRightAligned) {
        int[] widths = widths(rows);
        return rows.stream().map(row -> line(row, widths, isRightAligned)).toList();
    }

    /** Returns how many positions of a terminal each column takes. */
    public static int[] widths(List<List<String>> rows) {
        return IntStream.range(0, rows.getFirst().size())
                .map(column -> rows.stream()
                        .mapToInt(row -> width(row.get(column)))
                        .max()
                        .orElseThrow())
                .toArray();
    }

    private static String line(List<String> row, int[] widths, IntPredicate isRightAligned) {
        StringJoiner line = new StringJoiner("  ");
        for (int column = 0; column < widths.length; column++) {
            String cell = row.get(column);
            String blanks = " ".repeat(widths[column] - width(cell));
            line.add(isRightAligned.test(column) ? blanks + cell : cell + blanks);
        }
        return line.toString().stripTrailing();
    }

    /** Combining marks take no position, and East Asian characters and emoji take two. */
    private static int width(String text) {
        String spacing = NO_WIDTH.matcher(text).replaceAll("");
        return spacing.codePointCount(0, spacing.length())
                + (int) DOUBLE_WIDTH.matcher(spacing).results().count();
    }
}

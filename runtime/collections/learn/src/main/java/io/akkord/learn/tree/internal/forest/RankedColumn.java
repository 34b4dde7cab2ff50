package io.akkord.learn.tree.internal.forest;

import io.akkord.learn.tree.internal.rows.RadixSort;
import java.util.Arrays;

/**
 * One feature, with each value replaced by its rank among the distinct values.
 *
 * @param levels the distinct values in ascending order; NaN is the last
 * @param rows those whose value is not 0, if the column is sparse
 * @param ranks one for each row; if the column is sparse, one for each listed row and then that of 0
 * @param directory finds a row of a sparse column without a search; for each 32 rows it has a bit for those that are listed, and
 *     the number of listed rows before them. It is empty for a rare column, which it would outweigh.
 */
record RankedColumn(double[] levels, boolean isSparse, int[] rows, int[] ranks, int[] directory) {

    /** Says whether a column with so many values other than 0 lists only these. */
    static boolean isSparse(int nonZeros, int count) {
        return nonZeros < count / 4;
    }

    static boolean isRare(int nonZeros, int count) {
        return nonZeros < count / 64;
    }

    /** @param all the number of rows, which the values of a dense column have */
    static RankedColumn of(double[] values, int[] rows, int all, RadixSort sorter) {
        long[] keys = sorter.order(values);
        int[] ranks = new int[values.length];
        int count = 0;
        for (long key : keys) {
            if (count == 0 || Double.compare(values[(int) key], values[(int) keys[count - 1]]) != 0) {
                keys[count++] = key;
            }
            ranks[(int) key] = count - 1;
        }
        double[] levels = new double[count];
        for (int rank = 0; rank < count; rank++) {
            levels[rank] = values[(int) keys[rank]];
        }
        boolean isSparse = values.length < all;
        return new RankedColumn(
                levels,
                isSparse,
                rows,
                ranks,
                isSparse && !isRare(rows.length, all) ? directoryOf(rows, all) : new int[0]);
    }

    private static int[] directoryOf(int[] rows, int all) {
        int[] directory = new int[2 * (all / Integer.SIZE + 1)];
        for (int at = rows.length - 1; at >= 0; at--) {
            directory[2 * (rows[at] / Integer.SIZE)] |= 1 << rows[at];
            directory[2 * (rows[at] / Integer.SIZE) + 1] = at;
        }
        return directory;
    }

    boolean isRare() {
        return isSparse && directory.length == 0;
    }

    /** Returns the place of a row among the listed ones, or a negative number. */
    int find(int row) {
        if (directory.length == 0) {
            return Arrays.binarySearch(rows, row);
        }
        int bits = directory[2 * (row >>> 5)];
        return (bits & (1 << row)) == 0
                ? -1
                : directory[2 * (row >>> 5) + 1] + Integer.bitCount(bits & ((1 << row) - 1));
    }

    int rankOfZero() {
        return ranks[rows.length];
    }

    /** It is -1 if no value is missing. */
    int rankOfMissing() {
        return Double.isNaN(levels[levels.length - 1]) ? levels.length - 1 : -1;
    }

    /** Returns the threshold halfway between two ranks. */
    double between(int below, int above) {
        if (above == rankOfMissing()) {
            return Double.POSITIVE_INFINITY;
        }
        double middle = levels[below] / 2 + levels[above] / 2;
        return levels[below] <= middle && middle < levels[above] ? middle : levels[below];
    }
}

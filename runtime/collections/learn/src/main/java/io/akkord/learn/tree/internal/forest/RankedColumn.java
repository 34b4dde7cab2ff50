package io.akkord.learn.tree.internal.forest;

/**
 * One feature, with each value replaced by its rank among the distinct values.
 *
 * @param levels the distinct values in ascending order; NaN is the last
 * @param rows those whose value is not 0, if the column is sparse
 * @param ranks one for each row; if the column is sparse, one for each listed row and then that of 0
 */
record RankedColumn(double[] levels, boolean isSparse, int[] rows, int[] ranks) {

    static RankedColumn of(double[] values, boolean isSparse, int[] rows, RadixSort sorter) {
        long[] keys = new long[values.length];
        for (int i = 0; i < keys.length; i++) {
            keys[i] = RadixSort.key((int) ordered(values[i]), i);
        }
        sorter.sort(keys, keys.length);
        for (int i = 0; i < keys.length; i++) {
            keys[i] = RadixSort.key(RadixSort.upper(ordered(values[(int) keys[i]])), (int) keys[i]);
        }
        sorter.sort(keys, keys.length);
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
        return new RankedColumn(levels, isSparse, rows, ranks);
    }

    /** Returns bits whose order without sign is that of the numbers. */
    private static long ordered(double value) {
        long bits = Double.doubleToLongBits(value);
        return bits < 0 ? ~bits : bits | Long.MIN_VALUE;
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

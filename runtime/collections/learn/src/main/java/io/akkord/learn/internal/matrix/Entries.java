package io.akkord.learn.internal.matrix;

import io.akkord.learn.data.Rows;
import java.util.stream.IntStream;

/** Values of a sparse matrix with their rows and columns. One thread fills it. */
final class Entries {

    final int[] rows;
    final int[] columns;
    final double[] values;
    private int size;

    private Entries(int capacity) {
        rows = new int[capacity];
        columns = new int[capacity];
        values = new double[capacity];
    }

    /** Makes room for all values of the members if they are sparse. */
    static Entries roomFor(Rows rows, int[] members) {
        return new Entries(
                rows.isSparse()
                        ? IntStream.of(members)
                                .map(row -> rows.start(row + 1) - rows.start(row))
                                .sum()
                        : 0);
    }

    void add(int row, int column, double value) {
        rows[size] = row;
        columns[size] = column;
        values[size++] = value;
    }

    /**
     * Returns the first entry of each row, then the second of each, and so on. A single loop over them has no branch to
     * mispredict, and seldom waits for the sum that it has just written.
     */
    Entries interleaved() {
        int[] ranks = new int[size];
        int highest = 0;
        for (int at = 1; at < size; at++) {
            ranks[at] = rows[at] == rows[at - 1] ? ranks[at - 1] + 1 : 0;
            highest = Math.max(highest, ranks[at]);
        }
        return sortedBy(ranks, starts(ranks, highest + 1));
    }

    /** Returns where the entries with each key below the limit start when they are sorted, and last their number. */
    int[] starts(int[] keys, int limit) {
        int[] starts = new int[limit + 1];
        for (int at = 0; at < size; at++) {
            starts[keys[at] + 1]++;
        }
        for (int key = 0; key < limit; key++) {
            starts[key + 1] += starts[key];
        }
        return starts;
    }

    /** Returns a sorted copy whose arrays are full. */
    Entries sortedBy(int[] keys, int[] starts) {
        Entries sorted = new Entries(size);
        sorted.size = size;
        int[] next = starts.clone();
        for (int at = 0; at < size; at++) {
            int place = next[keys[at]]++;
            sorted.rows[place] = rows[at];
            sorted.columns[place] = columns[at];
            sorted.values[place] = values[at];
        }
        return sorted;
    }
}

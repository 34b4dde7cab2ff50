package io.akkord.learn.internal.matrix;

import io.akkord.learn.data.Rows;
import java.util.Arrays;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Says which columns of some rows are kept as whole arrays. Of the others, only the stored values are kept.
 *
 * @param columns the dense ones, in ascending order
 * @param places for each column its index among the dense ones, or -1
 */
record DenseColumns(int[] columns, int[] places) {

    /** A vectorised loop over a whole column is as fast as a scalar one over this share of it. */
    private static final double LEAST_DENSITY = 1 / 3.0;

    /** Chooses all columns of dense rows. Of sparse rows it chooses the required ones and those that many of the members have. */
    static DenseColumns of(Rows rows, int[] members, IntPredicate isRequired) {
        int[] counts = new int[rows.width()];
        if (rows.isSparse()) {
            for (int row : members) {
                for (int at = rows.start(row), end = rows.start(row + 1); at < end; at++) {
                    counts[rows.column(at)]++;
                }
            }
        }
        int[] columns = IntStream.range(0, counts.length)
                .filter(column ->
                        !rows.isSparse() || counts[column] > LEAST_DENSITY * members.length || isRequired.test(column))
                .toArray();
        int[] places = new int[counts.length];
        Arrays.fill(places, -1);
        for (int place = 0; place < columns.length; place++) {
            places[columns[place]] = place;
        }
        return new DenseColumns(columns, places);
    }

    /** Receives a stored value of a column that is not dense. */
    interface Rest {
        void accept(int member, int column, double value);
    }

    /** Returns the dense columns of the members, and passes on their other values row after row. */
    double[][] split(Rows rows, int[] members, Rest rest) {
        double[][] dense = new double[columns.length][members.length];
        double[] values = rows.values();
        boolean isSparse = rows.isSparse();
        for (int member = 0; member < members.length; member++) {
            int start = rows.start(members[member]);
            for (int at = start, end = rows.start(members[member] + 1); at < end; at++) {
                int column = isSparse ? rows.column(at) : at - start;
                if (places[column] >= 0) {
                    dense[places[column]][member] = values[at];
                } else {
                    rest.accept(member, column, values[at]);
                }
            }
        }
        return dense;
    }
}

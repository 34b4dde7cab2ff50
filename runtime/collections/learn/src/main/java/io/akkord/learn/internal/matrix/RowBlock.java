package io.akkord.learn.internal.matrix;

import io.akkord.learn.data.Examples;
import java.util.Arrays;

/**
 * As many rows of a {@link DesignMatrix} as fit into the processor's cache. A vector that it reads or adds to starts at an offset
 * in its array, and has a number for each feature and then one for the intercept, whose feature is 1 in every row.
 */
public final class RowBlock {

    private final int width;
    private final int[] denseColumns;
    private final double[][] dense;
    private final Entries sparse;
    private final double[] labels;
    private final double[] weights;

    RowBlock(Examples examples, int[] members, DenseColumns layout, double[] origins) {
        width = origins.length;
        denseColumns = layout.columns();
        Entries rest = Entries.roomFor(examples.rows(), members);
        dense = layout.split(examples.rows(), members, rest::add);
        sparse = rest.interleaved();
        for (int place = 0; place < dense.length; place++) {
            double origin = origins[denseColumns[place]];
            for (int row = 0; origin != 0 && row < members.length; row++) {
                dense[place][row] -= origin;
            }
        }
        labels = examples.labels().length == 0 ? examples.labels() : VectorMath.pick(examples.labels(), members);
        weights = new double[members.length];
        for (int row = 0; row < members.length; row++) {
            weights[row] = examples.weight(members[row]);
        }
    }

    public double[] labels() {
        return labels;
    }

    public double[] weights() {
        return weights;
    }

    /** Returns the dot product of each row with a vector. */
    public double[] times(double[] vector, int offset) {
        double[] products = new double[weights.length];
        Arrays.fill(products, vector[offset + width]);
        for (int place = 0; place < dense.length; place++) {
            VectorMath.addTo(products, vector[offset + denseColumns[place]], dense[place]);
        }
        for (int at = 0; at < sparse.values.length; at++) {
            products[sparse.rows[at]] += sparse.values[at] * vector[offset + sparse.columns[at]];
        }
        return products;
    }

    /** Adds each row times its factor to a vector. */
    public void addRows(double[] factors, double[] vector, int offset) {
        for (int place = 0; place < dense.length; place++) {
            vector[offset + denseColumns[place]] += VectorMath.dot(dense[place], factors);
        }
        for (int at = 0; at < sparse.values.length; at++) {
            vector[offset + sparse.columns[at]] += sparse.values[at] * factors[sparse.rows[at]];
        }
        double sum = 0;
        for (double factor : factors) {
            sum += factor;
        }
        vector[offset + width] += sum;
    }

    /** Adds the squared features of each row times its factor to a vector, whose intercept stays as it is. */
    public void addSquares(double[] factors, double[] vector, int offset) {
        double[] squares = new double[factors.length];
        for (int place = 0; place < dense.length; place++) {
            double[] column = dense[place];
            for (int row = 0; row < squares.length; row++) {
                squares[row] = column[row] * column[row];
            }
            vector[offset + denseColumns[place]] += VectorMath.dot(squares, factors);
        }
        for (int at = 0; at < sparse.values.length; at++) {
            vector[offset + sparse.columns[at]] += sparse.values[at] * sparse.values[at] * factors[sparse.rows[at]];
        }
    }
}

package io.akkord.learn.cluster.internal.lloyd;

import io.akkord.learn.data.Examples;
import io.akkord.learn.data.Rows;
import io.akkord.learn.internal.matrix.VectorMath;
import java.util.function.IntFunction;

/**
 * What some rows do to the centres that they are nearest to.
 *
 * @param weights of the rows of each centre
 * @param offsets for each centre the weighted sum of its rows less itself, so that equal rows leave it exactly on them; none for sparse
 *     centres, which are the candidates of the {@link Seeding} and never move
 * @param farthest the row that is farthest from its centre
 * @param farthestSquare the square of that distance
 */
public record Pull(double[] weights, double[] offsets, double inertia, double[] farthest, double farthestSquare) {
    static final int FAN_IN = 8;
    static final Pull NONE = new Pull(new double[0], new double[0], 0, new double[0], 0);

    public static Pull of(Rows centres, Examples examples) {
        Rows rows = examples.rows();
        IntFunction<Nearest> finder = Nearest.finder(rows, centres);
        double[] weights = new double[centres.count()];
        int[] assigned = new int[rows.count()];
        double inertia = 0;
        int farthest = 0;
        double farthestSquare = 0;
        for (int row = 0; row < rows.count(); row++) {
            Nearest nearest = finder.apply(row);
            double weight = examples.weight(row);
            weights[nearest.centre()] += weight;
            inertia += weight * nearest.square();
            assigned[row] = nearest.centre();
            if (nearest.square() > farthestSquare) {
                farthest = row;
                farthestSquare = nearest.square();
            }
        }
        double[] offsets = centres.isSparse() ? new double[0] : offsets(centres, examples, assigned, weights);
        return new Pull(weights, offsets, inertia, rows.row(farthest), farthestSquare);
    }

    /** The zeros of sparse rows are added last, all at once. */
    private static double[] offsets(Rows centres, Examples examples, int[] assigned, double[] weights) {
        Rows rows = examples.rows();
        double[] offsets = new double[centres.values().length];
        double[] storedWeights = new double[rows.isSparse() ? offsets.length : 0];
        for (int row = 0; row < assigned.length; row++) {
            double weight = examples.weight(row);
            int start = rows.start(row);
            for (int stored = start, end = rows.start(row + 1); stored < end; stored++) {
                int at = assigned[row] * rows.width() + (rows.isSparse() ? rows.column(stored) : stored - start);
                offsets[at] += weight * (rows.values()[stored] - centres.values()[at]);
                if (rows.isSparse()) {
                    storedWeights[at] += weight;
                }
            }
        }
        for (int at = 0; at < storedWeights.length; at++) {
            offsets[at] -= (weights[at / rows.width()] - storedWeights[at]) * centres.values()[at];
        }
        return offsets;
    }

    public Pull plus(Pull other) {
        Pull far = other.farthestSquare > farthestSquare ? other : this;
        return new Pull(
                VectorMath.sum(weights, other.weights),
                VectorMath.sum(offsets, other.offsets),
                inertia + other.inertia,
                far.farthest,
                far.farthestSquare);
    }
}

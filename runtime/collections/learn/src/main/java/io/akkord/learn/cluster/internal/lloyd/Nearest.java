package io.akkord.learn.cluster.internal.lloyd;

import io.akkord.learn.data.Rows;
import io.akkord.learn.internal.fitting.Interrupts;
import io.akkord.learn.internal.matrix.ColumnIndex;
import java.util.function.IntFunction;
import java.util.function.ObjIntConsumer;

/** The centre that is nearest to a row, and the square of its distance; of equally near ones the first. */
public record Nearest(int centre, double square) {

    /** Returns a function that finds it for each of these rows. The function is for one thread. */
    public static IntFunction<Nearest> finder(Rows rows, Rows centres) {
        ObjIntConsumer<double[]> distances = distances(rows, centres);
        double[] squares = new double[centres.count()];
        return row -> {
            Interrupts.check();
            distances.accept(squares, row);
            int best = 0;
            for (int centre = 1; centre < squares.length; centre++) {
                best = squares[centre] < squares[best] ? centre : best;
            }
            return new Nearest(best, squares[best]);
        };
    }

    private static ObjIntConsumer<double[]> distances(Rows rows, Rows centres) {
        if (centres.isSparse()) {
            ColumnIndex index = new ColumnIndex(centres);
            return (squares, row) -> index.squaredDistances(rows, row, squares);
        }
        if (rows.isSparse()) {
            DenseCentres dense = new DenseCentres(centres);
            return (squares, row) -> dense.squaredDistances(rows, row, squares);
        }
        return (squares, row) -> {
            for (int centre = 0; centre < squares.length; centre++) {
                squares[centre] = rows.squaredDistance(row, centres, centre);
            }
        };
    }
}

package io.akkord.learn.prepare.internal.fitted;

import io.akkord.api.Task;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Examples;
import io.akkord.learn.data.Rows;

/**
 * Of each number, over the rows that have it. Partitions are merged by the formula of Chan, Golub and LeVeque, which loses no digits
 * to a large mean. A feature that never changes has exactly its value as the mean, and no squares.
 *
 * @param weights of these rows in all
 * @param squares the weighted sum of the squared distances from the mean
 */
public record Moments(double[] weights, double[] means, double[] squares) {

    public static Task<Moments> ofAll(Dataset data) {
        return Task.reduce(
                data.sparseTasks().stream().map(each -> each.map(Moments::of)).toList(), 8, Moments::plus);
    }

    /** For workers. */
    public static Moments of(Examples examples) {
        if (examples.rows().isSparse()) {
            return ofSparse(examples);
        }
        int width = examples.rows().width();
        double[] numbers = examples.rows().numbers();
        Moments sum = new Moments(new double[width], new double[width], new double[width]);
        for (int row = 0; row < examples.count(); row++) {
            for (int column = 0; column < width; column++) {
                double value = numbers[row * width + column];
                if (!Double.isNaN(value)) {
                    sum.add(column, examples.weight(row), value, 0);
                }
            }
        }
        return sum;
    }

    /** The zeros of a feature are added last, all at once. */
    private static Moments ofSparse(Examples examples) {
        Rows rows = examples.rows();
        int width = rows.width();
        Moments sum = new Moments(new double[width], new double[width], new double[width]);
        double[] stored = new double[width];
        double all = 0;
        for (int row = 0; row < rows.count(); row++) {
            double weight = examples.weight(row);
            all += weight;
            for (int at = rows.start(row), end = rows.start(row + 1); at < end; at++) {
                stored[rows.column(at)] += weight;
                if (!Double.isNaN(rows.values()[at])) {
                    sum.add(rows.column(at), weight, rows.values()[at], 0);
                }
            }
        }
        for (int column = 0; column < width; column++) {
            if (all > stored[column]) {
                sum.add(column, all - stored[column], 0, 0);
            }
        }
        return sum;
    }

    /** For workers. */
    public Moments plus(Moments other) {
        Moments sum = new Moments(weights.clone(), means.clone(), squares.clone());
        for (int column = 0; column < weights.length; column++) {
            if (other.weights[column] > 0) {
                sum.add(column, other.weights[column], other.means[column], other.squares[column]);
            }
        }
        return sum;
    }

    private void add(int column, double weight, double mean, double square) {
        double before = weights[column];
        double distance = mean - means[column];
        weights[column] += weight;
        double step = distance * (weight / weights[column]);
        means[column] += step;
        squares[column] += square + before * distance * step;
    }

    /** 1 for a constant feature, so that it can be divided by. */
    double deviation(int column) {
        return variation(column) == 0 ? 1 : Math.sqrt(squares[column] / weights[column]);
    }

    /** Returns the squares of a feature, or 0 if it is constant but for rounding. */
    public double variation(int column) {
        return isRounding(Math.sqrt(squares[column]), means[column], weights[column]) ? 0 : squares[column];
    }

    /**
     * Tells whether values differ from their mean only by rounding. scikit-learn allows a deviation of one unit in the last
     * place for each row. That would swallow real differences in millions of rows, so the count is bounded here.
     *
     * @param length the root of the weighted squared distances from the mean
     */
    public static boolean isRounding(double length, double mean, double weight) {
        return length <= Math.clamp(weight, 2, 1024) * Math.ulp(1.0) * Math.abs(mean) * Math.sqrt(weight);
    }
}

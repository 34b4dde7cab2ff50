package io.akkord.learn.linear.internal.solve;

import io.akkord.array.internal.dense.Dense;
import io.akkord.learn.data.Examples;
import io.akkord.learn.internal.fitting.Interrupts;
import io.akkord.learn.prepare.internal.fitted.Moments;
import java.util.Arrays;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * All that least squares needs of some rows: the factor R of the QR decomposition of their centred features and labels. Two are merged
 * by decomposing one on top of the other (tall and skinny QR: Demmel, Grigori, Hoemmen and Langou, 2012). Unlike sums of products, it
 * does not square the condition. It costs the square of the width for each row.
 *
 * @param weight of the rows in all
 * @param means of the features, and last of the label
 * @param factor row after row, at most as many rows as columns
 */
public record Triangle(double weight, double[] means, double[] factor) {

    private static final int BLOCK_ROWS = 2048;

    /** Directions that columns of equal length span less than this are rounding. */
    private static final double LEAST_SINGULAR_VALUE = 1e-11;

    /** For workers. */
    public static Triangle of(Examples examples) {
        int side = examples.rows().width() + 1;
        double[] means = new double[side];
        double weight = 0;
        for (int row = 0; row < examples.count(); row++) {
            weight += examples.weight(row);
            double share = examples.weight(row) / weight;
            for (int column = 0; column < side; column++) {
                means[column] += (at(examples, row, column) - means[column]) * share;
            }
        }
        double[] factor = new double[0];
        for (int from = 0; from < examples.count(); from += BLOCK_ROWS) {
            Interrupts.check();
            factor = factorOf(
                    side, factor, centred(examples, means, from, Math.min(examples.count(), from + BLOCK_ROWS)));
        }
        return new Triangle(weight, means, factor);
    }

    private static double at(Examples examples, int row, int column) {
        return column < examples.rows().width() ? examples.rows().at(row, column) : examples.labels()[row];
    }

    private static double[] centred(Examples examples, double[] means, int from, int to) {
        double[] block = new double[(to - from) * means.length];
        for (int row = from; row < to; row++) {
            double root = Math.sqrt(examples.weight(row));
            for (int column = 0; column < means.length; column++) {
                block[(row - from) * means.length + column] = root * (at(examples, row, column) - means[column]);
            }
        }
        return block;
    }

    /** For workers. One more row accounts for the distance between the two means. */
    public Triangle plus(Triangle other) {
        double share = other.weight / (weight + other.weight);
        double[] common = new double[means.length];
        double[] between = new double[means.length];
        for (int column = 0; column < means.length; column++) {
            double distance = other.means[column] - means[column];
            common[column] = means[column] + share * distance;
            between[column] = Math.sqrt(weight * share) * distance;
        }
        return new Triangle(weight + other.weight, common, factorOf(means.length, factor, other.factor, between));
    }

    private static double[] factorOf(int side, double[]... blocks) {
        double[] stacked = Stream.of(blocks).flatMapToDouble(DoubleStream::of).toArray();
        int rows = stacked.length / side;
        int rank = Math.min(rows, side);
        double[] factor = new double[rank * side];
        Dense.load().qr(stacked, rows, side, new double[rows * rank], factor);
        return factor;
    }

    /** Of several that fit equally well, those that are smallest for features of equal spread. */
    public double[] coefficients(double penalty) {
        int side = means.length;
        int width = side - 1;
        double[] ridge = new double[width * side];
        for (int column = 0; column < width; column++) {
            ridge[column * side + column] = Math.sqrt(penalty);
        }
        double[] square = factorOf(side, factor, ridge);
        double[] lengths = IntStream.range(0, width)
                .mapToDouble(column -> length(square, column))
                .toArray();
        double[] scaled = new double[width * width];
        Arrays.setAll(scaled, at -> square[at / width * side + at % width] / lengths[at % width]);
        double[] solution = shortestSolution(
                scaled,
                IntStream.range(0, width)
                        .mapToDouble(row -> square[row * side + width])
                        .toArray());
        Arrays.setAll(solution, column -> solution[column] / lengths[column]);
        return solution;
    }

    /** Infinite for a feature that never changes, which so gets exactly no coefficient. */
    private double length(double[] square, int column) {
        double length = 0;
        for (int row = 0; row <= column; row++) {
            length = StrictMath.hypot(length, square[row * means.length + column]);
        }
        return Moments.isRounding(length, means[column], weight) ? Double.POSITIVE_INFINITY : length;
    }

    private static double[] shortestSolution(double[] matrix, double[] right) {
        int side = right.length;
        double[] u = new double[side * side];
        double[] singular = new double[side];
        double[] vt = new double[side * side];
        Dense.load().svd(matrix, side, side, u, singular, vt);
        double[] solution = new double[side];
        for (int k = 0; k < side && singular[k] > LEAST_SINGULAR_VALUE * singular[0]; k++) {
            double along = 0;
            for (int row = 0; row < side; row++) {
                along += u[row * side + k] * right[row] / singular[k];
            }
            for (int column = 0; column < side; column++) {
                solution[column] += along * vt[k * side + column];
            }
        }
        return solution;
    }

    public double intercept(double[] coefficients) {
        return means[coefficients.length]
                - IntStream.range(0, coefficients.length)
                        .mapToDouble(column -> coefficients[column] * means[column])
                        .sum();
    }
}

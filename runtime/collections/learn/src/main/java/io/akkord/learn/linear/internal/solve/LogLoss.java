package io.akkord.learn.linear.internal.solve;

import io.akkord.learn.data.Examples;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.internal.DataAccess;
import io.akkord.learn.internal.fitting.Logits;
import io.akkord.learn.prepare.internal.fitted.Moments;
import java.util.Arrays;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The mean loss of logistic regression with its penalty. A point has for each score the coefficients of the centred and scaled features,
 * and then the intercept. That leaves the optimum where it is, and makes the way there independent of the features' units.
 *
 * @param prior the scores of the classes' shares
 * @param weight of all rows
 * @param penalty of half the squared coefficients of the features as they are given
 */
public record LogLoss(double[] prior, double[] means, double[] scales, double weight, double penalty) {

    /** The loss of a row bends by at most a quarter. */
    static final double FLATNESS = 4;

    /** For workers. */
    public static LogLoss of(double cost, List<Long> counts, Moments features) {
        double weight = features.weights()[0];
        double penalty = 1 / (cost * weight);
        return new LogLoss(
                Logits.prior(counts.stream().mapToDouble(rows -> rows).toArray()),
                features.means(),
                DoubleStream.of(features.squares())
                        .map(square -> Math.sqrt(square / weight + FLATNESS * penalty))
                        .toArray(),
                weight,
                penalty);
    }

    private int side() {
        return means.length + 1;
    }

    double[] start() {
        return IntStream.range(0, prior.length * side())
                .mapToDouble(at -> at % side() == means.length ? prior[at / side()] : 0)
                .toArray();
    }

    /** What these rows add. */
    Slope at(double[] point, Examples examples) {
        int outputs = prior.length;
        double[][] byOutput = new double[outputs][];
        Arrays.setAll(byOutput, output -> Arrays.copyOfRange(point, output * side(), (output + 1) * side()));
        double[][] gradients = new double[outputs][side()];
        double[] features = new double[side()];
        double[] scores = new double[examples.classes().size()];
        int first = scores.length - outputs;
        double value = 0;
        for (int row = 0; row < examples.count(); row++) {
            standardise(examples.rows(), row, features);
            scores[0] = 0;
            for (int output = 0; output < outputs; output++) {
                scores[first + output] = Vectors.dot(byOutput[output], features);
            }
            double share = examples.weight(row) / weight;
            double right = scores[DataAccess.INSTANCE.stratum(examples, row)];
            value += share * (Logits.softmax(scores) - right);
            scores[DataAccess.INSTANCE.stratum(examples, row)] -= 1;
            for (int output = 0; output < outputs; output++) {
                addTo(gradients[output], share * scores[first + output], features);
            }
        }
        return new Slope(
                value, Stream.of(gradients).flatMapToDouble(DoubleStream::of).toArray());
    }

    private void standardise(Rows rows, int row, double[] features) {
        for (int column = 0; column < means.length; column++) {
            features[column] = (rows.numbers()[row * means.length + column] - means[column]) / scales[column];
        }
        features[means.length] = 1;
    }

    private static void addTo(double[] sum, double factor, double[] features) {
        for (int i = 0; i < sum.length; i++) {
            sum[i] += factor * features[i];
        }
    }

    /** What the penalty adds. */
    Slope penaltyAt(double[] point) {
        double[] gradient = new double[point.length];
        Arrays.setAll(gradient, at -> {
            int column = at % side();
            return column == means.length ? 0 : penalty * point[at] / (scales[column] * scales[column]);
        });
        return new Slope(Vectors.dot(point, gradient) / 2, gradient);
    }

    /** Of the features as they are given, score after score. */
    double[] coefficients(double[] point) {
        return IntStream.range(0, point.length)
                .filter(at -> at % side() < means.length)
                .mapToDouble(at -> point[at] / scales[at % side()])
                .toArray();
    }

    double[] intercepts(double[] point) {
        double[] coefficients = coefficients(point);
        return IntStream.range(0, prior.length)
                .mapToDouble(output -> point[output * side() + means.length]
                        - Vectors.dot(
                                means,
                                Arrays.copyOfRange(coefficients, output * means.length, (output + 1) * means.length)))
                .toArray();
    }
}

package io.akkord.learn.evaluate;

import io.akkord.learn.data.Examples;

/**
 * Holds the weighted sums from which regression metrics are calculated.
 *
 * @param weight the total weight of the rows
 * @param mean the mean label
 * @param variation the sum of the squared deviations of the labels from their mean
 * @param squared the sum of the squared prediction errors
 * @param absolute the sum of the absolute prediction errors
 */
public record Residuals(double weight, double mean, double variation, double squared, double absolute) {
    static final Residuals NONE = new Residuals(0, 0, 0, 0, 0);

    static Residuals of(double[] predicted, Examples truth) {
        Residuals sum = NONE;
        for (int row = 0; row < predicted.length; row++) {
            double weight = truth.weight(row);
            double error = Math.abs(predicted[row] - truth.labels()[row]);
            sum = sum.plus(new Residuals(weight, truth.labels()[row], 0, weight * error * error, weight * error));
        }
        return sum;
    }

    /** By the distance of the means: sums of the labels' squares would cancel where they lie far from 0. */
    Residuals plus(Residuals other) {
        if (weight == 0) {
            return other;
        }
        double share = other.weight / (weight + other.weight);
        double distance = other.mean - mean;
        return new Residuals(
                weight + other.weight,
                mean + distance * share,
                variation + other.variation + distance * distance * weight * share,
                squared + other.squared,
                absolute + other.absolute);
    }
}

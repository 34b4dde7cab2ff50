package io.akkord.learn.linear.internal.solve;

import java.util.stream.DoubleStream;

/** The value and the gradient of a loss at a point. */
public record Slope(double value, double[] gradient) {

    /** For workers. */
    public Slope plus(Slope other) {
        return new Slope(value + other.value, Vectors.plus(gradient, 1, other.gradient));
    }

    double steepest() {
        return DoubleStream.of(gradient).map(Math::abs).max().orElse(0);
    }
}

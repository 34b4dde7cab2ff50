package io.akkord.learn.tree.internal.lightgbm;

import io.akkord.learn.data.Examples;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * Scales labels and weights to values near 1, because LightGBM takes them as floats and has fixed bounds for what is
 * too small.
 */
public final class UnitScaling {

    private UnitScaling() {}

    /** With a mean of 1. */
    public static double[] weights(Examples pile) {
        double mean = DoubleStream.of(pile.weights()).average().orElse(1);
        return IntStream.range(0, pile.count())
                .mapToDouble(row -> pile.weight(row) / mean)
                .toArray();
    }

    /** A power of two near their mean size; 1 if all are 0. */
    public static double unit(double[] values) {
        double size = DoubleStream.of(values).map(Math::abs).average().orElse(0);
        return size == 0 ? 1 : Math.scalb(1.0, Math.getExponent(size));
    }

    public static double meanLabel(Examples pile) {
        double[] weights = weights(pile);
        return IntStream.range(0, pile.count())
                        .mapToDouble(row -> weights[row] * pile.labels()[row])
                        .sum()
                / pile.count();
    }
}

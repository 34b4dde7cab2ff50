package io.akkord.learn.tree.internal.lightgbm;

import java.util.Arrays;
import java.util.stream.DoubleStream;

/** Collects labels with weights, and gives the quantile that boosting starts from. It is used by one thread. */
final class WeightedValues {

    private final DoubleStream.Builder values = DoubleStream.builder();
    private final DoubleStream.Builder weights = DoubleStream.builder();

    void add(double value, double weight) {
        values.add(value);
        weights.add(weight);
    }

    /** Returns the value below which this share of the weight lies, halfway between two if it lies between them, but below the greatest. */
    double quantile(double share) {
        double[] all = values.build().toArray();
        double[] weightOf = weights.build().toArray();
        double[] sorted = all.clone();
        Arrays.sort(sorted);
        double[] sums = new double[all.length];
        for (int i = 0; i < all.length; i++) {
            sums[Arrays.binarySearch(sorted, all[i])] += weightOf[i];
        }
        double rest = share * DoubleStream.of(sums).sum();
        double last = 0;
        for (int i = 0; i < sorted.length && rest >= 0; i++) {
            if (sums[i] > 0) {
                last = rest == 0 ? last / 2 + sorted[i] / 2 : sorted[i];
                rest -= sums[i];
            }
        }
        // At the greatest label, the quantile loss has the same gradient in all rows, and no tree would split.
        return last < sorted[sorted.length - 1] ? last : Math.nextDown(last - 1e-9 * (last - sorted[0]));
    }
}

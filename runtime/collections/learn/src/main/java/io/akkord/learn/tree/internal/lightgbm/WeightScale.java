package io.akkord.learn.tree.internal.lightgbm;

import io.akkord.learn.tree.internal.rows.RowSource;
import java.nio.DoubleBuffer;
import java.util.DoubleSummaryStatistics;
import java.util.OptionalDouble;
import java.util.stream.DoubleStream;

/**
 * The unit of the weights that LightGBM gets, with its bounds for a leaf. They work around two faults with uneven weights.
 *
 * <p>LightGBM estimates the rows of a leaf from its share of the weight. If a few rows have nearly all of it, every leaf without one
 * of them seems too small, so the hessian bounds the leaves instead.
 *
 * <p>Its weighted quantile extrapolates by the ratio of two neighbouring weights, so that predictions leave the range of the labels. It does not do so
 * if all weights are below 1.
 *
 * @param unit is empty for the mean weight
 */
record WeightScale(OptionalDouble unit, String parameters) {

    private static final System.Logger LOG = System.getLogger(WeightScale.class.getName());

    /** LightGBM ignores leaves with a smaller hessian by default. */
    static final double LEAST_HESSIAN = 1e-3;

    /** LightGBM's default penalty of categorical splits, which is added to hessians. */
    private static final double CATEGORY_PENALTY = 10;

    /** A weight below this share of the heaviest one is lost in the rounding of sums. */
    private static final double NEGLIGIBLE = 1e-10;

    /** A leaf with less than this share of the total weight may be empty, which LightGBM does not survive. */
    private static final double ROUNDING = 1e-14;

    private static final double UNEVEN = 8;
    private static final int FEW_ROWS = 40;

    static WeightScale of(RowSource rows, int leafRows, BoostingLoss loss) {
        WeightScale usual = new WeightScale(OptionalDouble.empty(), " min_data_in_leaf=" + leafRows);
        if (!rows.isWeighted()) {
            return usual;
        }
        DoubleBuffer read = DoubleBuffer.allocate(rows.count());
        rows.forEach(slice -> read.put(slice.weights()));
        double[] weights = read.array();
        DoubleSummaryStatistics all = DoubleStream.of(weights).summaryStatistics();
        double mean = all.getAverage();
        double effective = effectiveRows(weights, all.getSum());
        boolean areFew = effective < Math.max(FEW_ROWS, 2.0 * leafRows);
        if (areFew && effective * UNEVEN < weights.length) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "about " + Math.round(effective) + " of " + weights.length
                            + " rows have nearly all the weight, so boosting may learn little from the others; check the weights");
        }
        double median = areFew ? medianAbove(weights, NEGLIGIBLE * all.getMax()) : mean;
        // LightGBM's own bound is better as long as it allows splits. Without it, the leaves of the Poisson loss grow
        // out of all bounds.
        boolean isDominated = mean / median > Math.max(UNEVEN, weights.length / 2.0 / leafRows)
                && loss.kind() != BoostingLoss.Kind.POISSON;
        double typical = isDominated ? median : mean;
        boolean mayDiverge = loss.isOfQuantile() && all.getMin() < all.getMax();
        if (!isDominated && !mayDiverge) {
            return usual;
        }
        double unit = mayDiverge ? 2 * all.getMax() : typical;
        double hessian = isDominated && loss.fitsResiduals()
                ? leafRows - 0.5
                : LEAST_HESSIAN * (loss.classes() > 0 ? typical / mean : 1);
        return new WeightScale(
                OptionalDouble.of(unit),
                " min_data_in_leaf=" + (isDominated ? 0 : leafRows) + " min_sum_hessian_in_leaf="
                        + (Math.max(hessian * typical, ROUNDING * all.getSum()) / unit) + " cat_l2="
                        + (CATEGORY_PENALTY * typical / unit));
    }

    /** Returns Kish's effective sample size. */
    private static double effectiveRows(double[] weights, double total) {
        return 1
                / DoubleStream.of(weights)
                        .map(weight -> (weight / total) * (weight / total))
                        .sum();
    }

    private static double medianAbove(double[] weights, double least) {
        double[] sorted = DoubleStream.of(weights)
                .filter(weight -> weight > least)
                .sorted()
                .toArray();
        return sorted[sorted.length / 2];
    }
}

package io.akkord.learn.tree.internal.lightgbm;

import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Target;
import io.akkord.learn.internal.fitting.Logits;
import io.akkord.learn.internal.fitting.Require;
import io.akkord.learn.tree.internal.rows.RowSource;
import java.util.stream.IntStream;

/**
 * What boosting minimises.
 *
 * @param classes is 0 for a number
 * @param quantile of the labels, which the absolute and the quantile loss predict
 */
public record BoostingLoss(Kind kind, int classes, double quantile) {

    /** A few rows that the model is sure of and wrong about would get a Newton step without bounds. */
    public static final String BOUNDED_STEPS = " max_delta_step=10";

    private static final int QUANTILE_SAMPLE = 200_000;

    /** Each has LightGBM's name for its objective. */
    public enum Kind {
        BINARY("binary"),
        MULTICLASS("multiclass"),
        SQUARED("regression"),
        ABSOLUTE("regression_l1"),
        QUANTILE("quantile"),
        POISSON("poisson");

        private final String objective;

        Kind(String objective) {
            this.objective = objective;
        }
    }

    public static BoostingLoss usualFor(Target target) {
        int classes = target.classes().size();
        return new BoostingLoss(classes == 0 ? Kind.SQUARED : classes == 2 ? Kind.BINARY : Kind.MULTICLASS, classes, 0);
    }

    int outputs() {
        return Logits.outputs(classes);
    }

    public Objective objective(Target target) {
        return classes > 0 ? Objective.usualFor(target, false) : new Objective(kind.objective);
    }

    String parameters() {
        return " objective=" + kind.objective + " num_class=" + outputs()
                + (kind == Kind.QUANTILE ? " alpha=" + quantile : "") + (classes > 0 ? BOUNDED_STEPS : "");
    }

    /** Says whether LightGBM gets scaled residuals as labels, which keeps their precision in its 32 bits. */
    boolean fitsResiduals() {
        return classes == 0 && kind != Kind.POISSON;
    }

    boolean isOfQuantile() {
        return kind == Kind.ABSOLUTE || kind == Kind.QUANTILE;
    }

    /** Converts a loss of labels in multiples of a unit into that of the labels themselves. */
    double unscaled(double loss, double unit) {
        return loss * unit * (kind == Kind.SQUARED ? unit : 1);
    }

    void requireLabel(double label) {
        if (kind == Kind.POISSON && label < 0) {
            throw new LearnException(
                    "a label is " + label + ", but the Poisson loss needs labels of 0 or more; choose another loss");
        }
    }

    /** Returns the best constant score for each output. */
    double[] prior(RowSource rows) {
        if (isOfQuantile()) {
            return new double[] {quantileOf(rows.sample(QUANTILE_SAMPLE, 0))};
        }
        double[] weights = new double[Math.max(1, classes)];
        double[] mean = new double[1];
        rows.forEach(slice -> {
            for (int row = 0; row < slice.labels().length; row++) {
                double label = slice.labels()[row];
                requireLabel(label);
                weights[classes == 0 ? 0 : (int) label] += slice.weights()[row];
                mean[0] += classes == 0 ? (label - mean[0]) * (slice.weights()[row] / weights[0]) : 0;
            }
        });
        if (kind == Kind.POISSON) {
            Require.that(mean[0] > 0, "the mean label", mean[0], "the Poisson loss some labels above 0");
            mean[0] = StrictMath.log(mean[0]);
        }
        return classes == 0 ? mean : Logits.prior(weights);
    }

    private double quantileOf(RowSource sample) {
        WeightedValues labels = new WeightedValues();
        sample.forEach(slice -> IntStream.range(0, slice.labels().length)
                .forEach(row -> labels.add(slice.labels()[row], slice.weights()[row])));
        return labels.quantile(quantile);
    }
}

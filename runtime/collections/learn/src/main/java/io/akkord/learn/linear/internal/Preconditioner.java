package io.akkord.learn.linear.internal;

/**
 * The inverse that the Hessian would have if the features were uncorrelated. It makes a training independent of their units and
 * offsets, and lets the coefficients of rare features converge as fast as those of frequent ones.
 *
 * @param means of the features for each score, weighted by the curvature of the rows
 * @param inverses of the curvature along each centred feature and each intercept
 */
public record Preconditioner(int width, double[] means, double[] inverses) {

    /** This bounds the steps where the loss is flat, as it is for a class without rows. */
    private static final double LEAST_CURVATURE = 1e-9;

    /** @param sums of a {@link Probe} that has measured curvature */
    static Preconditioner of(LinearObjective objective, double[] sums) {
        int size = sums.length / 3;
        int width = objective.width();
        double[] means = new double[size];
        double[] inverses = new double[size];
        for (int first = 0; first < size; first += width + 1) {
            double total = Math.max(sums[size + first + width], LEAST_CURVATURE * objective.weight());
            inverses[first + width] = objective.weight() / total;
            for (int at = first; at < first + width; at++) {
                means[at] = sums[size + at] / total;
                double scale = objective.scales()[at - first];
                double spread = (sums[2 * size + at] - means[at] * sums[size + at]) / objective.weight();
                double curvature = Math.max(spread + objective.penalty(), LEAST_CURVATURE * scale * scale);
                inverses[at] = scale == 0 || curvature < Double.MIN_NORMAL ? 0 : 1 / curvature;
            }
        }
        return new Preconditioner(width, means, inverses);
    }

    double[] times(double[] gradient) {
        double[] step = new double[gradient.length];
        for (int first = 0; first < step.length; first += width + 1) {
            int intercept = first + width;
            double shift = 0;
            for (int at = first; at < intercept; at++) {
                step[at] = inverses[at] * (gradient[at] - means[at] * gradient[intercept]);
                shift += means[at] * step[at];
            }
            step[intercept] = inverses[intercept] * gradient[intercept] - shift;
        }
        if (step.length > width + 1) {
            removeCommonPart(step);
        }
        return step;
    }

    /** What is added to the scores of all classes changes no probability, and the penalty is least without it. */
    private void removeCommonPart(double[] step) {
        int outputs = step.length / (width + 1);
        double share = 1.0 / outputs;
        double[] common = new double[width + 1];
        for (int first = 0; first < step.length; first += common.length) {
            for (int column = 0; column < common.length; column++) {
                common[column] += share * step[first + column];
            }
        }
        for (int first = 0; first < step.length; first += common.length) {
            for (int column = 0; column < common.length; column++) {
                step[first + column] -= common[column];
            }
        }
    }
}

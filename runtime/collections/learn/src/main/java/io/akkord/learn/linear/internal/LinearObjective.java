package io.akkord.learn.linear.internal;

import io.akkord.learn.data.LearnException;
import io.akkord.learn.internal.matrix.DesignMatrix;
import io.akkord.learn.internal.matrix.VectorMath;
import io.akkord.learn.linear.internal.solve.Slope;
import io.akkord.learn.prepare.internal.fitted.Moments;
import java.util.Arrays;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * The mean loss of a linear model plus its penalty. A point has, for each score, the coefficients and then the intercept of the
 * features as they are counted from their {@linkplain DesignMatrix#origins origins}.
 *
 * @param means of the features, counted from their origins
 * @param scales what standardises each feature; the penalty counts as variance
 * @param weight of all rows
 * @param penalty the factor of half the sum of the squared coefficients
 */
public record LinearObjective(
        RowLoss loss, double[] origins, double[] means, double[] scales, double weight, double penalty) {

    /** The log loss of a row has a curvature of at most a quarter. */
    private static final double VARIANCE_PER_PENALTY = 4;

    static LinearObjective of(RowLoss loss, double strength, Moments features) {
        double weight = features.weights()[0];
        double penalty = strength / weight;
        double[] origins = DesignMatrix.origins(features);
        double[] scales = IntStream.range(0, origins.length)
                .mapToDouble(features::variation)
                .map(square -> Math.sqrt(square / weight + VARIANCE_PER_PENALTY * penalty))
                .toArray();
        if (!DoubleStream.of(scales).allMatch(Double::isFinite) || !Double.isFinite(loss.unit())) {
            throw new LearnException("the variance of a feature or of the label overflows; give numbers below 1e150");
        }
        return new LinearObjective(
                loss, origins, VectorMath.plus(features.means(), -1, origins), scales, weight, penalty);
    }

    LinearObjective withPenalty(double value) {
        return new LinearObjective(loss, origins, means, scales, weight, value);
    }

    int width() {
        return origins.length;
    }

    double[] start() {
        double[] prior = loss.prior();
        double[] point = new double[prior.length * (width() + 1)];
        for (int output = 0; output < prior.length; output++) {
            point[output * (width() + 1) + width()] = prior[output];
        }
        return point;
    }

    /** Returns the value and the gradient at a point, from the {@linkplain Probe#over sums} over all rows. */
    Slope slope(double[] point, double[] sums) {
        double[] gradient = new double[point.length];
        double share = 1 / weight;
        double penalties = 0;
        for (int first = 0; first < point.length; first += width() + 1) {
            int intercept = first + width();
            for (int at = first; at < intercept; at++) {
                gradient[at] = sums[at] * share + penalty * point[at];
                penalties += penalty * point[at] * point[at];
            }
            gradient[intercept] = sums[intercept] * share;
        }
        return new Slope(sums[sums.length - 1] * share + penalties / 2, gradient);
    }

    /** Returns the largest entry of the gradient with respect to standardised features. */
    double steepest(double[] gradient) {
        double steepest = 0;
        for (int first = 0; first < gradient.length; first += width() + 1) {
            double ofIntercept = gradient[first + width()];
            steepest = Math.max(steepest, Math.abs(ofIntercept));
            for (int column = 0; column < scales.length; column++) {
                double centred = Math.abs(gradient[first + column] - means[column] * ofIntercept);
                if (centred > steepest * scales[column] && scales[column] > 0) {
                    steepest = centred / scales[column];
                }
            }
        }
        return steepest;
    }

    /** Converts a point to the features and labels as they were given. */
    LinearFit fit(double[] point) {
        double[] intercepts = new double[loss.prior().length];
        double[] coefficients = new double[intercepts.length * width()];
        for (int output = 0; output < intercepts.length; output++) {
            double[] own = VectorMath.times(
                    loss.unit(), Arrays.copyOfRange(point, output * (width() + 1), (output + 1) * (width() + 1)));
            System.arraycopy(own, 0, coefficients, output * width(), width());
            intercepts[output] = own[width()] - VectorMath.dot(origins, own) + loss.origin();
        }
        return new LinearFit(coefficients, intercepts);
    }
}

package io.akkord.learn.linear.internal;

import io.akkord.learn.internal.fitting.Logits;
import io.akkord.learn.internal.matrix.FastMath;
import java.util.List;

/** The log loss, with one score for two classes and otherwise one for each class. */
public record LogisticLoss(double[] prior) implements RowLoss {

    public static RowLoss of(List<Long> counts) {
        return new LogisticLoss(
                Logits.prior(counts.stream().mapToDouble(rows -> rows).toArray()));
    }

    @Override
    public double differentiate(double[][] scores, double[][] curvatures, double[] labels, double[] weights) {
        return scores.length == 1
                ? binary(scores[0], curvatures[0], labels, weights)
                : multinomial(scores, curvatures, labels, weights);
    }

    /** It has no branch on the label or the sign of the score, which the processor could not predict. */
    private static double binary(double[] scores, double[] curvatures, double[] labels, double[] weights) {
        for (int row = 0; row < scores.length; row++) {
            curvatures[row] = 1 + FastMath.exp(-Math.abs(scores[row]));
        }
        double sum = 0;
        for (int row = 0; row < scores.length; row++) {
            double score = scores[row];
            double likelier = 1 / curvatures[row];
            double side = 0.5 - labels[row];
            sum += weights[row] * (0.5 * Math.abs(score) + side * score + FastMath.log(curvatures[row]));
            scores[row] = weights[row] * (side + Math.copySign(likelier - 0.5, score));
            curvatures[row] = weights[row] * likelier * (1 - likelier);
        }
        return sum;
    }

    private static double multinomial(double[][] scores, double[][] curvatures, double[] labels, double[] weights) {
        double[] highest = scores[0].clone();
        for (double[] ofClass : scores) {
            for (int row = 0; row < labels.length; row++) {
                highest[row] = Math.max(highest[row], ofClass[row]);
            }
        }
        double sum = 0;
        for (int row = 0; row < labels.length; row++) {
            sum += weights[row] * (highest[row] - scores[(int) labels[row]][row]);
        }
        double[] totals = new double[labels.length];
        for (double[] ofClass : scores) {
            for (int row = 0; row < labels.length; row++) {
                ofClass[row] = FastMath.exp(ofClass[row] - highest[row]);
                totals[row] += ofClass[row];
            }
        }
        for (int output = 0; output < scores.length; output++) {
            for (int row = 0; row < labels.length; row++) {
                double probability = scores[output][row] / totals[row];
                scores[output][row] = weights[row] * probability;
                curvatures[output][row] = weights[row] * probability * (1 - probability);
            }
        }
        for (int row = 0; row < labels.length; row++) {
            sum += weights[row] * FastMath.log(totals[row]);
            scores[(int) labels[row]][row] -= weights[row];
        }
        return sum;
    }
}

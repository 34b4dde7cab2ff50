package io.akkord.learn.evaluate;

import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Target;

/** The weighted mean of a loss that each row with a numeric label has by itself. */
sealed interface MeanLoss extends RowScorer {

    double loss(double label, double predicted);

    @Override
    default double merit(double score) {
        return -score;
    }

    @Override
    default void requireFit(Target target) {
        Metric.requireKind(this, Target.Kind.NUMBER, target);
    }

    record Pinball(double quantile) implements MeanLoss {

        @Override
        public double loss(double label, double predicted) {
            return (label - predicted) * (label >= predicted ? quantile : quantile - 1);
        }

        @Override
        public String toString() {
            return "pinball loss " + Target.nameOf(quantile);
        }
    }

    record Poisson() implements MeanLoss {

        @Override
        public double loss(double label, double predicted) {
            if (label < 0 || predicted <= 0) {
                throw new LearnException("the Poisson deviance needs labels of 0 or more and predictions above 0, but "
                        + predicted + " is predicted for the label " + label
                        + "; fit counts with the Poisson loss, or take another metric");
            }
            return 2 * ((label == 0 ? 0 : label * StrictMath.log(label / predicted)) - label + predicted);
        }

        @Override
        public String toString() {
            return "Poisson deviance";
        }
    }
}

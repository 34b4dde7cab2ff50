package io.akkord.learn.evaluate;

import io.akkord.learn.data.Target;

/** One number for how good a model is: a constant of {@link Metric}, or what one of its static methods returns. It prints as its name. */
public sealed interface Scorer permits Metric, ClassScorer, MacroAveragePrecision, RowScorer {

    double of(Evaluation evaluation);

    /** Returns a score with the sign that makes more better. */
    double merit(double score);

    /** Refuses a target that it says nothing about. */
    void requireFit(Target target);
}

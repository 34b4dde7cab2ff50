package io.akkord.learn.evaluate;

import io.akkord.learn.data.Target;

/**
 * Summarizes the quality of a model as one number. Use a constant or a static method of {@link Metric} to obtain a
 * scorer. {@code toString} returns the scorer's name.
 */
public sealed interface Scorer permits Metric, ClassScorer, MacroAveragePrecision, RowScorer {

    /**
     * Returns the value of this metric in an evaluation.
     *
     * @throws io.akkord.learn.data.LearnException if the metric does not apply to the model or was not computed
     */
    double of(Evaluation evaluation);

    /** Returns the score with a sign that makes higher values better. */
    double merit(double score);

    /** Throws a {@code LearnException} if this metric does not apply to the target. */
    void requireFit(Target target);
}

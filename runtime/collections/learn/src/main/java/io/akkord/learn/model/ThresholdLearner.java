package io.akkord.learn.model;

import io.akkord.api.Task;
import io.akkord.learn.data.Dataset;

/**
 * Wraps a learner so that it produces a {@link ThresholdModel}, which lets you cross-validate or tune a decision
 * threshold.
 *
 * @param learner the wrapped learner, whose models must provide probabilities
 * @param label the class to which the threshold applies
 * @param threshold the minimum probability at which the class is predicted
 */
public record ThresholdLearner(Learner learner, String label, double threshold) implements Learner {

    /** Creates a learner, requiring a threshold from 0 to 1. */
    public ThresholdLearner {
        ThresholdModel.requireProbability(threshold);
    }

    /** Returns a learner whose models predict {@code label} when its probability is at least {@code threshold}. */
    public static ThresholdLearner of(Learner learner, String label, double threshold) {
        return new ThresholdLearner(learner, label, threshold);
    }

    /** Returns a copy with the given threshold from 0 to 1. */
    public ThresholdLearner withThreshold(double value) {
        return new ThresholdLearner(learner, label, value);
    }

    @Override
    public Task<Model> fit(Dataset data) {
        data.target().indexOf(label);
        return Task.combine(ThresholdModel::of, learner.fit(data), Task.literal(label), Task.literal(threshold));
    }
}

package io.akkord.learn.model;

import io.akkord.api.Task;
import io.akkord.learn.data.Dataset;

/** A learner whose model is a {@link ThresholdModel}, so that a threshold can be cross-validated or searched for. */
public record ThresholdLearner(Learner learner, String label, double threshold) implements Learner {

    public ThresholdLearner {
        ThresholdModel.requireProbability(threshold);
    }

    public static ThresholdLearner of(Learner learner, String label, double threshold) {
        return new ThresholdLearner(learner, label, threshold);
    }

    public ThresholdLearner withThreshold(double value) {
        return new ThresholdLearner(learner, label, value);
    }

    @Override
    public Task<Model> fit(Dataset data) {
        data.target().indexOf(label);
        return Task.combine(ThresholdModel::of, learner.fit(data), Task.literal(label), Task.literal(threshold));
    }
}

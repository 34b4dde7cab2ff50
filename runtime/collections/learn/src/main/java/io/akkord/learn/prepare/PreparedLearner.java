package io.akkord.learn.prepare;

import io.akkord.api.Task;
import io.akkord.api.internal.WorkerCallable;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Transform;
import io.akkord.learn.model.Learner;
import io.akkord.learn.model.Model;

/**
 * Fits a preprocessing step and then fits a learner to the step's output. Create instances with {@link Steps#then}.
 *
 * @param step the preprocessing step
 * @param learner the learner that receives the transformed rows
 */
public record PreparedLearner(Preparation step, Learner learner) implements Learner {

    @Override
    public Task<Model> fit(Dataset data) {
        Task<Transform> fitted = step.fit(data).checkpointed();
        // As an argument of the growth, the dataset does not count towards its size, however much the step has learnt.
        Task<Dataset> prepared = Task.combine(Dataset::with, Task.literal(data), fitted);
        Task<Model> model = Task.flatMap(PreparedLearner::learn, Task.literal(learner), prepared);
        return Task.combine(PreparedModel::of, Task.literal(data).map(Dataset::layout), fitted, model);
    }

    /** Returns the training task for the transformed dataset. */
    @WorkerCallable
    static Task<Model> learn(Learner learner, Dataset prepared) {
        return learner.fit(prepared);
    }
}

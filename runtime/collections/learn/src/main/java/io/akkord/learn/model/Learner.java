package io.akkord.learn.model;

import io.akkord.api.Task;
import io.akkord.learn.data.Dataset;

/**
 * Represents a learning algorithm with its hyperparameters, like an estimator in scikit-learn.
 *
 * <p>The fitted model depends on the learner and the data, but not on the number of workers or on worker failures.
 * Implementations must be records, because learners are sent to workers.
 */
public interface Learner {

    /**
     * Returns a lazy task that fits a model to the dataset. Training starts when a session computes the task.
     *
     * <p>To resume training after the program crashes, name both the dataset and the training graph. The returned task
     * can also be an input of other tasks, such as an evaluation.
     *
     * <pre>{@code
     * Table table = Tables.in(akkord).csv("wine.csv");
     * Dataset wines = Datasets.in(akkord).named("wines").of(table).classes("cultivar");
     * Model model = akkord.compute("wine-forest", Forest.ofTrees(100).fit(wines));
     * }</pre>
     *
     * @throws io.akkord.learn.data.LearnException if the learner does not support the dataset's features or labels
     */
    Task<Model> fit(Dataset data);
}

package io.akkord.learn.search;

import io.akkord.api.Task;
import io.akkord.api.internal.WorkerCallable;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.evaluate.Evaluation;
import io.akkord.learn.model.Learner;
import io.akkord.learn.model.Model;

/**
 * Represents one learner that competes in a hyperparameter search.
 *
 * @param title the name in reports, such as {@code cost=10.0 gamma=0.01}
 * @param learner the learner with its hyperparameters set
 */
public record Candidate(String title, Learner learner) {
    /** Returns the training task of this candidate. */
    @WorkerCallable
    Task<Model> fit(Dataset data) {
        return learner.fit(data);
    }

    /** Returns a task that fits and evaluates this candidate on one fold. */
    @WorkerCallable
    Task<Evaluation> evaluate(Dataset training, Dataset test) {
        return Evaluation.of(fit(training), test);
    }
}

package io.akkord.legacy.learn;

import io.akkord.api.Task;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.linear.LogisticRegression;
import io.akkord.learn.model.Learner;
import io.akkord.learn.model.Model;
import io.akkord.learn.svm.LinearSvm;
import io.akkord.learn.tree.Boosting;
import io.akkord.learn.tree.Forest;

/** Chooses the graph that release 0.2 built for a learner. */
public final class FormerTrainings {
    private FormerTrainings() {}

    public static Task<Model> of(Learner learner, Dataset data) {
        if (learner instanceof Forest forest) {
            return FormerTrees.fit(forest, data);
        }
        if (learner instanceof Boosting boosting) {
            return FormerTrees.fit(boosting, data);
        }
        if (learner instanceof LinearSvm svm) {
            return FormerLinearModels.fit(svm, data);
        }
        if (learner instanceof LogisticRegression logistic) {
            return FormerLinearModels.fit(logistic, data);
        }
        throw new IllegalArgumentException("No training of release 0.2 is registered for " + learner);
    }
}

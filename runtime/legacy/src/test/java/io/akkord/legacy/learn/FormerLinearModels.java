package io.akkord.legacy.learn;

import io.akkord.api.Task;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.internal.fitting.DatasetShards;
import io.akkord.learn.linear.LogisticRegression;
import io.akkord.learn.linear.internal.solve.Descent;
import io.akkord.learn.linear.internal.solve.LogLoss;
import io.akkord.learn.model.Model;
import io.akkord.learn.prepare.internal.fitted.Moments;
import io.akkord.learn.svm.LinearSvm;
import java.util.List;

/** Builds the graphs of release 0.2 for linear models. They must not change in any task or argument. */
final class FormerLinearModels {
    private FormerLinearModels() {}

    static Task<Model> fit(LinearSvm learner, Dataset data) {
        int piles = Piles.count(data, learner.shardBytes().orElse(DatasetShards.USUAL_BYTES));
        // A pile stands for all of them: against the same penalty, its errors count so many times.
        Task<Planes> planes = Task.literal(new Planes(learner.cost() * piles, learner.epsilon()));
        List<Task<double[]>> fitted = data.dealt(piles, 0).stream()
                .map(pile -> Task.combine(Planes::fit, planes, pile).checkpointed())
                .toList();
        return Task.combine(FormerModels::mean, Task.literal(data), Task.gather(fitted));
    }

    static Task<Model> fit(LogisticRegression learner, Dataset data) {
        Task<Dataset> given = Task.literal(data);
        Task<LogLoss> loss = Task.combine(
                LogLoss::of, Task.literal(learner.cost()), Task.literal(data.counts()), Moments.ofAll(data));
        Task<Descent> start =
                Task.combine(Descent::start, loss, Task.literal(learner.tolerance()), Task.literal(learner.passes()));
        Task<Descent> end =
                DatasetShards.denseBytes(data) <= learner.shardBytes().orElse(DatasetShards.USUAL_BYTES)
                        ? Task.combine(Descent::finish, start, data.whole())
                        : Task.flatMap(Passes::from, given, start);
        return Task.combine(FormerModels::logisticModel, given, end).checkpointed();
    }
}

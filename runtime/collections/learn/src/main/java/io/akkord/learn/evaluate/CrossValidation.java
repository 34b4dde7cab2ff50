package io.akkord.learn.evaluate;

import io.akkord.api.Task;
import io.akkord.api.internal.WorkerCallable;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Split;
import io.akkord.learn.model.Learner;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/**
 * Estimates how well a learner generalizes. For each fold, the learner is fitted to the fold's training set and
 * evaluated on its test set. Preprocessing steps within the learner are refitted in every fold.
 *
 * <pre>{@code
 * Dataset data = Datasets.in(akkord).of(Tables.in(akkord).csv("wine.csv")).classes("cultivar");
 * CrossValidation result = akkord.compute(CrossValidation.of(Forest.ofTrees(100), data, 5));
 * System.out.println(result.mean(Metric.ACCURACY));
 * }</pre>
 *
 * @param folds the evaluation of each fold
 */
public record CrossValidation(List<Evaluation> folds) {
    /** Creates a result from a nonempty list of fold evaluations. */
    public CrossValidation {
        folds = List.copyOf(folds);
        if (folds.isEmpty()) {
            throw new LearnException("there are no folds; give at least one split");
        }
    }

    /**
     * Returns a task that cross-validates a learner on {@code data.folds(folds, 0)}. The folds are trained
     * concurrently.
     *
     * <p>This method corresponds to {@code cross_validate} in scikit-learn. To obtain a model for prediction, fit the
     * learner to the entire dataset separately.
     *
     * @param learner the learner, which is fitted once per fold together with its preprocessing steps
     * @param data the labeled rows; class labels are stratified unless the dataset has a time or group column
     * @param folds the number of folds, from 2 to the number of rows
     * @return a lazy task that produces the evaluations in fold order, without the fitted models
     * @throws LearnException if the number of folds is out of range
     */
    public static Task<CrossValidation> of(Learner learner, Dataset data, int folds) {
        return of(learner, data.folds(folds, 0));
    }

    /**
     * Returns a task that cross-validates a learner on the given splits.
     *
     * @param learner the learner, which is fitted once per fold together with its preprocessing steps
     * @param splits one or more splits, for example from {@link Dataset#folds} with a seed of your choice
     * @return a lazy task that produces the evaluations in fold order, without the fitted models
     */
    public static Task<CrossValidation> of(Learner learner, List<Split> splits) {
        return of(learner, splits, new Scorer[0]);
    }

    /**
     * Returns a cross-validation task that also computes the given metrics, as
     * {@link Evaluation#of(Task, Dataset, Scorer...)} does.
     *
     * @param learner the learner, which is fitted once per fold together with its preprocessing steps
     * @param data the labeled rows; class labels are stratified unless the dataset has a time or group column
     * @param folds the number of folds, from 2 to the number of rows
     * @param further metrics that are computed only on request, such as the pinball loss or a custom metric
     * @return a lazy task that produces the evaluations in fold order, without the fitted models
     * @throws LearnException if the number of folds is out of range
     */
    public static Task<CrossValidation> of(Learner learner, Dataset data, int folds, Scorer... further) {
        return of(learner, data.folds(folds, 0), further);
    }

    /**
     * Returns a task that cross-validates a learner on the given splits and also computes the given metrics.
     *
     * @param learner the learner, which is fitted once per fold together with its preprocessing steps
     * @param splits one or more splits, for example from {@link Dataset#folds} with a seed of your choice
     * @param further metrics that are computed only on request, such as the pinball loss or a custom metric
     * @return a lazy task that produces the evaluations in fold order, without the fitted models
     */
    public static Task<CrossValidation> of(Learner learner, List<Split> splits, Scorer... further) {
        return Task.gather(splits.stream()
                        .map(split -> Evaluation.of(learner.fit(split.training()), split.test(), further))
                        .toList())
                .map(CrossValidation::of);
    }

    /** Collects the fold evaluations into a result. */
    @WorkerCallable
    static CrossValidation of(List<Evaluation> folds) {
        return new CrossValidation(folds);
    }

    /** Returns the value of a metric in each fold, in fold order. */
    public List<Double> scores(Metric metric) {
        return scores((Scorer) metric);
    }

    /** Returns the value of a metric in each fold, in fold order. */
    public List<Double> scores(Scorer metric) {
        return folds.stream().map(metric::of).toList();
    }

    /**
     * Returns the unweighted mean of a metric over the folds.
     *
     * <p>The result is NaN if the metric is undefined in any fold.
     *
     * @throws LearnException if the metric does not apply to the model
     * @see #pooled()
     */
    public double mean(Metric metric) {
        return meanOf(metric::of);
    }

    /** Returns the unweighted mean of a metric over the folds. */
    public double mean(Scorer metric) {
        return meanOf(metric::of);
    }

    private double meanOf(ToDoubleFunction<Evaluation> score) {
        return folds.stream().mapToDouble(score).average().orElseThrow();
    }

    /**
     * Returns the population standard deviation of a metric over the folds.
     *
     * <p>The result is NaN if the metric is undefined in any fold.
     *
     * @throws LearnException if the metric does not apply to the model
     * @see #pooled()
     */
    public double spread(Metric metric) {
        return spreadOf(metric::of);
    }

    /** Returns the population standard deviation of a metric over the folds. */
    public double spread(Scorer metric) {
        return spreadOf(metric::of);
    }

    private double spreadOf(ToDoubleFunction<Evaluation> score) {
        double mean = meanOf(score);
        return Math.sqrt(folds.stream()
                .mapToDouble(fold -> score.applyAsDouble(fold) - mean)
                .map(distance -> distance * distance)
                .average()
                .orElseThrow());
    }

    /**
     * Returns one evaluation of the test rows of all folds, for example to obtain a confusion matrix. The result omits
     * metrics that are computed only on request.
     */
    public Evaluation pooled() {
        return folds.stream().reduce(Evaluation::plus).orElseThrow();
    }

    @Override
    public String toString() {
        return String.format(Locale.ROOT, "%-17s  %d", "folds", folds.size())
                + Report.metrics(
                        folds.getFirst(), score -> Metric.text(meanOf(score)) + " +- " + Metric.text(spreadOf(score)));
    }
}

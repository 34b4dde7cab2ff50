package io.akkord.learn.evaluate;

import io.akkord.api.Task;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Split;
import io.akkord.learn.model.Learner;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/** How a learner does on rows that it has not seen: it is fitted once for each fold, to all rows but those of the fold. */
public record CrossValidation(List<Evaluation> folds) {
    public CrossValidation {
        folds = List.copyOf(folds);
        if (folds.isEmpty()) {
            throw new LearnException("there are no folds; give at least one split");
        }
    }

    /** By {@code data.folds(folds, 0)}. All folds are trained side by side. */
    public static Task<CrossValidation> of(Learner learner, Dataset data, int folds) {
        return of(learner, data.folds(folds, 0));
    }

    public static Task<CrossValidation> of(Learner learner, List<Split> splits) {
        return of(learner, splits, new Scorer[0]);
    }

    /** Also computes these metrics in each fold, as {@link Evaluation#of(Task, Dataset, Scorer...)} does. */
    public static Task<CrossValidation> of(Learner learner, Dataset data, int folds, Scorer... further) {
        return of(learner, data.folds(folds, 0), further);
    }

    public static Task<CrossValidation> of(Learner learner, List<Split> splits, Scorer... further) {
        return Task.gather(splits.stream()
                        .map(split -> Evaluation.of(learner.fit(split.training()), split.test(), further))
                        .toList())
                .map(CrossValidation::of);
    }

    /** For workers. */
    public static CrossValidation of(List<Evaluation> folds) {
        return new CrossValidation(folds);
    }

    /** One for each fold. */
    public List<Double> scores(Metric metric) {
        return scores((Scorer) metric);
    }

    public List<Double> scores(Scorer metric) {
        return folds.stream().map(metric::of).toList();
    }

    public double mean(Metric metric) {
        return meanOf(metric::of);
    }

    public double mean(Scorer metric) {
        return meanOf(metric::of);
    }

    private double meanOf(ToDoubleFunction<Evaluation> score) {
        return folds.stream().mapToDouble(score).average().orElseThrow();
    }

    /** The standard deviation of the scores. */
    public double spread(Metric metric) {
        return spreadOf(metric::of);
    }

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

    /** Of the rows of all folds together, for a confusion matrix or curves. */
    public Evaluation pooled() {
        return folds.stream().reduce(Evaluation::plus).orElseThrow();
    }

    @Override
    public String toString() {
        return String.format(Locale.ROOT, "%-17s  %d", "folds", folds.size())
                + Report.metrics(
                        folds.get(0), score -> Metric.text(meanOf(score)) + " +- " + Metric.text(spreadOf(score)));
    }
}

package io.akkord.learn.evaluate;

import io.akkord.api.Task;
import io.akkord.api.internal.Recorded;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Examples;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Target;
import io.akkord.learn.data.internal.ClassWeighting;
import io.akkord.learn.model.Model;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Holds the metrics of a model on a test set, with each row counted by its sample weight.
 *
 * <p>An evaluation stores aggregates, so its size is bounded regardless of the number of rows. Requesting a metric that
 * does not apply to the model throws a {@link LearnException}. A metric that is undefined for the test rows is NaN.
 * {@code toString} returns a report of all available metrics.
 *
 * <pre>{@code
 * Dataset data = Datasets.in(akkord).of(Tables.in(akkord).csv("wine.csv")).classes("cultivar");
 * Split split = data.split(0.2, 1);
 * Task<Model> model = Forest.ofTrees(100).fit(split.training());
 * double accuracy = akkord.compute(Evaluation.of(model, split.test())).accuracy();
 * }</pre>
 *
 * @param target the target, with the model's classes followed by classes that occur only in the test rows
 * @param count the number of test rows
 * @param confusion the confusion matrix, which is empty for regression
 * @param curves one curve per class, or an empty list if the model has no probabilities
 * @param residuals the regression error sums, which have a weight of 0 for classification
 * @param scores the values of explicitly requested metrics by name
 */
public record Evaluation(
        Target target,
        long count,
        ConfusionMatrix confusion,
        List<Curve> curves,
        Residuals residuals,
        Optional<Map<String, Double>> scores) {
    static final int FAN_IN = 8;

    /** Creates an evaluation with immutable copies of the curves and scores. */
    public Evaluation {
        curves = List.copyOf(curves);
        scores = scores.map(all -> Collections.unmodifiableMap(new TreeMap<>(all)));
    }

    /** Creates an evaluation without explicitly requested metrics. */
    public Evaluation(Target target, long count, ConfusionMatrix confusion, List<Curve> curves, Residuals residuals) {
        this(target, count, confusion, curves, residuals, Optional.empty());
    }

    /**
     * Returns a task that evaluates a model on a labeled dataset, one partition at a time. Features and classes are
     * matched by name, and additional features are ignored.
     *
     * @param model the model, which applies its own preprocessing steps to the test rows
     * @param test labeled rows that were not used for training, with at most 2,000 classes
     * @return a lazy task whose result is checkpointed
     * @see CrossValidation
     */
    public static Task<Evaluation> of(Task<Model> model, Dataset test) {
        return of(model, test, new Scorer[0]);
    }

    /**
     * Returns a task that evaluates an already fitted model, like {@link #of(Task, Dataset)}.
     *
     * @param model the model, which applies its own preprocessing steps to the test rows
     * @param test labeled rows that were not used for training, with at most 2,000 classes
     * @return a lazy task whose result is checkpointed
     * @see CrossValidation
     */
    public static Task<Evaluation> of(Model model, Dataset test) {
        return of(Task.literal(model), test);
    }

    /**
     * Returns an evaluation task that also computes the given metrics. The pinball loss, the Poisson deviance and
     * custom metrics are available only if you request them here.
     *
     * @param model the model, which applies its own preprocessing steps to the test rows
     * @param test labeled rows that were not used for training, with at most 2,000 classes
     * @param further the additional metrics; a custom metric collects all labels and predictions in one task
     * @return a lazy task whose result is checkpointed
     * @see CrossValidation
     */
    public static Task<Evaluation> of(Task<Model> model, Dataset test, Scorer... further) {

        Scoring scoring = Scoring.of(test.target(), further);
        List<Task<Examples>> partitions = ClassWeighting.removed(test).sparseTasks();

        // The names of a vocabulary may exceed what a task returns, so a worker takes them from the dataset.
        Task<Judge> judge = test.isSparse() ? Task.call(Judge::of, test) : Task.literal(Judge.of(test));
        ExactAreas areas = ExactAreas.of(test);
        // A workflow whose history has an evaluation in one pass goes on with it.
        return (areas.isNeeded() && Recorded.mayAdd("exact areas under curves")
                        ? scoring.evaluate(judge, model, partitions, areas)
                        : scoring.evaluate(judge, model, partitions))
                .checkpointed();
    }

    /**
     * Returns a task that evaluates an already fitted model and also computes the given metrics.
     *
     * @param model the model, which applies its own preprocessing steps to the test rows
     * @param test labeled rows that were not used for training, with at most 2,000 classes
     * @param further the additional metrics; a custom metric collects all labels and predictions in one task
     * @return a lazy task whose result is checkpointed
     * @see CrossValidation
     */
    public static Task<Evaluation> of(Model model, Dataset test, Scorer... further) {
        return of(Task.literal(model), test, further);
    }

    /**
     * Returns the combined evaluation of two test sets, without their {@link #scores()}.
     *
     * @throws LearnException if the evaluations differ in their targets or their number of curves
     */
    public Evaluation plus(Evaluation other) {
        if (!target.equals(other.target) || curves.size() != other.curves.size()) {
            throw new LearnException("one evaluation is of " + target + " with " + curves.size()
                    + " curves, the other of " + other.target + " with " + other.curves.size()
                    + "; add those of the same kind of model and data");
        }
        List<Curve> both = IntStream.range(0, curves.size())
                .mapToObj(i -> curves.get(i).plus(other.curves.get(i)))
                .toList();
        return new Evaluation(
                target, count + other.count, confusion.plus(other.confusion), both, residuals.plus(other.residuals));
    }

    /**
     * Returns a copy that estimates the ROC AUC and the average precision from the points of its curves. This is needed only
     * for a {@linkplain #plus sum} of evaluations of which one has more than 1,048,576 rows times classes.
     */
    public Evaluation withApproximateAreas() {
        return withCurves(curves.stream().map(Curve::allowingEstimates).toList());
    }

    Evaluation withCurves(List<Curve> others) {
        return new Evaluation(target, count, confusion, others, residuals, scores);
    }

    boolean hasAreas() {
        return !curves.isEmpty() && curves.stream().allMatch(Curve::hasAreas);
    }

    /**
     * Returns the fraction of rows whose class was predicted correctly.
     *
     * @return a value from 0 to 1, like {@code accuracy_score} in scikit-learn
     * @throws LearnException if the model is a regression model
     * @see #balancedAccuracy()
     */
    public double accuracy() {
        return classes(Metric.ACCURACY).accuracy();
    }

    /**
     * Returns the mean recall of the classes that occur in the test rows.
     *
     * @return a value from 0 to 1 to which rare and frequent classes contribute equally
     * @throws LearnException if the model is a regression model
     */
    public double balancedAccuracy() {
        return classes(Metric.BALANCED_ACCURACY).balancedAccuracy();
    }

    /**
     * Returns the macro-averaged precision over all classes that occur or are predicted. {@link #confusion()} provides
     * per-class values.
     *
     * <p>The mean includes both classes of a binary problem, whereas scikit-learn reports only the positive class by
     * default. A class whose ratio has a denominator of 0 contributes 0.
     *
     * @return a value from 0 to 1, as with {@code average="macro"} in scikit-learn
     * @throws LearnException if the model is a regression model
     * @see ConfusionMatrix#precision(String)
     */
    public double precision() {
        return classes(Metric.PRECISION).mean(confusion::precision);
    }

    /**
     * Returns the macro-averaged recall over all classes that occur or are predicted.
     *
     * <p>The mean includes both classes of a binary problem, whereas scikit-learn reports only the positive class by
     * default. A class whose ratio has a denominator of 0 contributes 0.
     *
     * @return a value from 0 to 1, as with {@code average="macro"} in scikit-learn
     * @throws LearnException if the model is a regression model
     * @see ConfusionMatrix#recall(String)
     */
    public double recall() {
        return classes(Metric.RECALL).mean(confusion::recall);
    }

    /**
     * Returns the macro-averaged F1 score over all classes that occur or are predicted.
     *
     * <p>The mean includes both classes of a binary problem, whereas scikit-learn reports only the positive class by
     * default. A class whose ratio has a denominator of 0 contributes 0.
     *
     * @return a value from 0 to 1, as with {@code average="macro"} in scikit-learn
     * @throws LearnException if the model is a regression model
     * @see ConfusionMatrix#f1(String)
     */
    public double f1() {
        return classes(Metric.F1).mean(confusion::f1);
    }

    /**
     * Returns the mean negative logarithm of the probability of the true class. The model must provide probabilities.
     *
     * @throws LearnException if the model is a regression model or provides no probabilities
     */
    public double logLoss() {
        return curves(Metric.LOG_LOSS).stream().mapToDouble(Curve::loss).sum() / confusion.total();
    }

    /**
     * Returns the area under the ROC curve. With more than two classes, the result is the one-vs-rest mean over the
     * classes in the test rows.
     *
     * @return a value from 0 to 1, where 0.5 corresponds to guessing, or NaN if the test rows contain only one class
     * @throws LearnException if the model is a regression model or provides no probabilities
     * @see #curve(String)
     */
    public double rocAuc() {
        return telling(Metric.ROC_AUC).stream()
                .mapToDouble(Curve::rocAuc)
                .average()
                .orElse(Double.NaN);
    }

    /**
     * Returns the root mean squared error of a regression model.
     *
     * @return the error in the unit of the label, with each row counted by its sample weight
     * @throws LearnException if the model is a classifier
     */
    public double rmse() {
        return Math.sqrt(numbers(Metric.RMSE).squared() / residuals.weight());
    }

    /**
     * Returns the mean absolute error of a regression model.
     *
     * @return the error in the unit of the label, with each row counted by its sample weight
     * @throws LearnException if the model is a classifier
     */
    public double mae() {
        return numbers(Metric.MAE).absolute() / residuals.weight();
    }

    /**
     * Returns the coefficient of determination, which is 1 for perfect predictions and 0 for always predicting the
     * mean. The result is NaN if all labels are equal.
     *
     * @return a value of at most 1, which is negative if the model is worse than predicting the mean of the test labels
     * @throws LearnException if the model is a classifier
     */
    public double rSquared() {
        return numbers(Metric.R_SQUARED).variation() == 0
                ? Double.NaN
                : 1 - residuals.squared() / residuals.variation();
    }

    /** Returns the one-vs-rest curve of a class, from which you can choose a decision threshold. */
    public Curve curve(String label) {
        return curves(Metric.ROC_AUC).get(target.indexOf(label));
    }

    /**
     * Returns an SVG plot of the ROC curves that {@link #rocAuc()} averages.
     *
     * @throws LearnException if the model is a regression model or provides no probabilities
     */
    public String rocSvg() {
        return CurvePicture.roc(telling(Metric.ROC_AUC));
    }

    /**
     * Returns an SVG plot of the precision-recall curve of each class in the test rows.
     *
     * @throws LearnException if the model is a regression model or provides no probabilities
     */
    public String precisionRecallSvg() {
        return CurvePicture.precisionRecall(defined(curves(Metric.ROC_AUC)));
    }

    /** Of two classes the curve of one is the mirror image of the other's. */
    private List<Curve> telling(Metric metric) {
        return defined(curves(metric).subList(curves.size() == 2 ? 1 : 0, curves.size()));
    }

    private static List<Curve> defined(List<Curve> some) {
        return some.stream().filter(Curve::isDefined).toList();
    }

    private ConfusionMatrix classes(Metric metric) {
        metric.requireFit(target);
        return confusion;
    }

    private Residuals numbers(Metric metric) {
        metric.requireFit(target);
        return residuals;
    }

    List<Curve> curves(Scorer metric) {
        metric.requireFit(target);
        if (curves.isEmpty()) {
            throw new LearnException(
                    metric + " needs probabilities, and this kind of model provides none; use accuracy or F1");
        }
        return curves;
    }

    /** Returns the {@link Metric} constants that are available in this evaluation. */
    public List<Metric> metrics() {
        return Stream.of(Metric.values())
                .filter(metric -> metric.fits(target) && !(metric.needsProbabilities() && curves.isEmpty()))
                .filter(metric -> metric != Metric.ROC_AUC || hasAreas())
                .toList();
    }

    @Override
    public String toString() {
        return Report.of(this);
    }
}

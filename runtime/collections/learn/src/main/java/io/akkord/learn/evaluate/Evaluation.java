package io.akkord.learn.evaluate;

import io.akkord.api.Task;
import io.akkord.api.internal.Added;
import io.akkord.learn.data.ClassWeighting;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Examples;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Target;
import io.akkord.learn.model.Model;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * How a model did on some rows, each counted by its weight. It consists of sums, so its size does not grow with the rows. A metric that
 * does not fit the model is a {@link LearnException}; one that the rows leave undefined is NaN.
 *
 * @param target with the classes of the model, then those that only the rows have
 * @param confusion without classes if the target is a number
 * @param curves one for each class; none if the model gives no probabilities
 * @param residuals of no weight if the target has classes
 * @param scores by name, those of the metrics that are computed only if they are named when the evaluation is made
 */
public record Evaluation(
        Target target,
        long count,
        ConfusionMatrix confusion,
        List<Curve> curves,
        Residuals residuals,
        @Added Optional<Map<String, Double>> scores) {
    static final int FAN_IN = 8;

    public Evaluation {
        curves = List.copyOf(curves);
        scores = scores.map(all -> Collections.unmodifiableMap(new TreeMap<>(all)));
    }

    public Evaluation(Target target, long count, ConfusionMatrix confusion, List<Curve> curves, Residuals residuals) {
        this(target, count, confusion, curves, residuals, Optional.empty());
    }

    /** Predicts each partition where it lies. Features and classes are matched by name, and further features are ignored. */
    public static Task<Evaluation> of(Task<Model> model, Dataset test) {
        return of(model, test, new Scorer[0]);
    }

    public static Task<Evaluation> of(Model model, Dataset test) {
        return of(Task.literal(model), test);
    }

    /** Also computes these metrics. The pinball loss, the Poisson deviance and your own metrics are available only in this way. */
    public static Task<Evaluation> of(Task<Model> model, Dataset test, Scorer... further) {
        Task<Judge> judge = Task.literal(Judge.of(test));
        Scoring scoring = Scoring.of(test.target(), further);
        List<Task<Examples>> partitions = ClassWeighting.removed(test).sparseTasks();
        Task<Evaluation> direct = scoring.evaluate(judge, model, partitions).checkpointed();
        // The names of a vocabulary may exceed what a task returns, so a worker takes them from the dataset.
        return test.isSparse()
                ? scoring.evaluate(Task.call(Judge::of, test), model, partitions)
                        .checkpointed()
                        .superseding(() -> direct)
                : direct;
    }

    public static Task<Evaluation> of(Model model, Dataset test, Scorer... further) {
        return of(Task.literal(model), test, further);
    }

    /** Returns the evaluation of the rows of both, without their {@link #scores()}. */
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

    /** The share of rows whose class was predicted. */
    public double accuracy() {
        return classes(Metric.ACCURACY).accuracy();
    }

    /** The mean recall of the classes that the rows have. */
    public double balancedAccuracy() {
        return classes(Metric.BALANCED_ACCURACY).balancedAccuracy();
    }

    /** The mean over the classes that occur or are predicted; that of one class is told by {@link #confusion()}. */
    public double precision() {
        return classes(Metric.PRECISION).mean(confusion::precision);
    }

    /** A mean, as {@link #precision()}. */
    public double recall() {
        return classes(Metric.RECALL).mean(confusion::recall);
    }

    /** A mean, as {@link #precision()}. */
    public double f1() {
        return classes(Metric.F1).mean(confusion::f1);
    }

    /** The mean of the negative logarithm of the probability of the true class. */
    public double logLoss() {
        return curves(Metric.LOG_LOSS).stream().mapToDouble(Curve::loss).sum() / confusion.total();
    }

    /** The area under the ROC curve; with more than two classes the mean of each that the rows have against the rest. */
    public double rocAuc() {
        return telling(Metric.ROC_AUC).stream()
                .mapToDouble(Curve::rocAuc)
                .average()
                .orElse(Double.NaN);
    }

    /** The root of the mean squared error. */
    public double rmse() {
        return Math.sqrt(numbers(Metric.RMSE).squared() / residuals.weight());
    }

    /** The mean absolute error. */
    public double mae() {
        return numbers(Metric.MAE).absolute() / residuals.weight();
    }

    /** The share of the labels' variance that is explained: 1 at best, 0 for predicting their mean. */
    public double rSquared() {
        return numbers(Metric.R_SQUARED).variation() == 0
                ? Double.NaN
                : 1 - residuals.squared() / residuals.variation();
    }

    /** Returns the curve of one class against the rest, from which a threshold can be chosen. */
    public Curve curve(String label) {
        return curves(Metric.ROC_AUC).get(target.indexOf(label));
    }

    /** The curves that {@link #rocAuc()} is the mean of, as a picture. */
    public String rocSvg() {
        return CurvePicture.roc(telling(Metric.ROC_AUC));
    }

    /** Precision over recall of each class that the rows have, as a picture. */
    public String precisionRecallSvg() {
        return CurvePicture.precisionRecall(defined(curves(Metric.ROC_AUC)));
    }

    /** Of two classes the curve of one is the mirror image of the other's. */
    private List<Curve> telling(Metric metric) {
        return defined(curves(metric).subList(curves.size() == 2 ? 1 : 0, curves.size()));
    }

    private static List<Curve> defined(List<Curve> some) {
        return some.stream().filter(curve -> !Double.isNaN(curve.rocAuc())).toList();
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
                    metric + " needs probabilities, and this kind of model gives none; take accuracy or F1");
        }
        return curves;
    }

    /** The metrics that it has. */
    public List<Metric> metrics() {
        return Stream.of(Metric.values())
                .filter(metric -> metric.fits(target) && !(metric.needsProbabilities() && curves.isEmpty()))
                .toList();
    }

    @Override
    public String toString() {
        return Report.of(this);
    }
}

package io.akkord.learn.evaluate;

import io.akkord.api.Operation2;
import io.akkord.api.Portable;
import io.akkord.learn.data.Examples;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Target;
import io.akkord.learn.fitting.Require;
import io.akkord.learn.model.Predictions;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * One number for how good a model is; {@link Evaluation} says what each means. {@link #PRECISION}, {@link #RECALL} and {@link #F1} are
 * macro averages, also of two classes. The static methods give further metrics, such as those of one class.
 */
public enum Metric implements Scorer {
    ACCURACY("accuracy", Target.Kind.CLASSES, Evaluation::accuracy),
    BALANCED_ACCURACY("balanced accuracy", Target.Kind.CLASSES, Evaluation::balancedAccuracy),
    PRECISION("precision", Target.Kind.CLASSES, Evaluation::precision),
    RECALL("recall", Target.Kind.CLASSES, Evaluation::recall),
    F1("F1", Target.Kind.CLASSES, Evaluation::f1),
    LOG_LOSS("log loss", Target.Kind.CLASSES, Evaluation::logLoss),
    ROC_AUC("ROC AUC", Target.Kind.CLASSES, Evaluation::rocAuc),
    RMSE("RMSE", Target.Kind.NUMBER, Evaluation::rmse),
    MAE("MAE", Target.Kind.NUMBER, Evaluation::mae),
    R_SQUARED("R squared", Target.Kind.NUMBER, Evaluation::rSquared);

    private final String title;
    private final Target.Kind kind;
    private final ToDoubleFunction<Evaluation> value;

    Metric(String title, Target.Kind kind, ToDoubleFunction<Evaluation> value) {
        this.title = title;
        this.kind = kind;
        this.value = value;
    }

    /** Accuracy for classes, R squared for a number. */
    public static Metric usualFor(Target target) {
        return target.hasClasses() ? ACCURACY : R_SQUARED;
    }

    /** Returns the precision of one class. */
    public static Scorer precision(String label) {
        return new ClassScorer(ClassScorer.Measure.PRECISION, label);
    }

    /** Returns the recall of one class. */
    public static Scorer recall(String label) {
        return new ClassScorer(ClassScorer.Measure.RECALL, label);
    }

    /** Returns the F1 of one class. */
    public static Scorer f1(String label) {
        return new ClassScorer(ClassScorer.Measure.F1, label);
    }

    /** Returns the average precision of one class. */
    public static Scorer averagePrecision(String label) {
        return new ClassScorer(ClassScorer.Measure.AVERAGE_PRECISION, label);
    }

    /** Returns the mean of the average precisions of the classes that the rows have, also if these are two. */
    public static Scorer macroAveragePrecision() {
        return new MacroAveragePrecision();
    }

    /** Returns the mean pinball loss for predictions of a quantile. It must be named when the evaluation is made. */
    public static Scorer pinballLoss(double quantile) {
        Require.that(quantile >= 0 && quantile <= 1, "the quantile", quantile, "a number from 0 to 1");
        return new MeanLoss.Pinball(quantile);
    }

    /** Returns the mean Poisson deviance. It must be named when the evaluation is made. */
    public static Scorer poissonDeviance() {
        return new MeanLoss.Poisson();
    }

    /**
     * Returns a metric of your own, of which more is better. It must be named when the evaluation is made.
     *
     * @param function is called in one task with the labels and weights of all test rows, without their features, and with their
     *     predictions. A class has the same index in both. It must not change their arrays.
     */
    public static Scorer score(String name, Operation2<Examples, Predictions, Double> function) {
        return new CustomScorer(name, false, Portable.of(function));
    }

    /** Does the same as {@link #score} for a metric of which less is better. */
    public static Scorer loss(String name, Operation2<Examples, Predictions, Double> function) {
        return new CustomScorer(name, true, Portable.of(function));
    }

    @Override
    public double of(Evaluation evaluation) {
        return value.applyAsDouble(evaluation);
    }

    /** A score with the sign that makes more better: negative for losses and errors. */
    @Override
    public double merit(double score) {
        return this == LOG_LOSS || this == RMSE || this == MAE ? -score : score;
    }

    /** Refuses a target that it says nothing about. */
    @Override
    public void requireFit(Target target) {
        requireKind(this, kind, target);
    }

    static void requireKind(Scorer scorer, Target.Kind kind, Target target) {
        if (target.kind() != kind) {
            throw new LearnException(scorer + " is not for \"" + target.name() + "\", which "
                    + (target.hasClasses() ? "has classes" : "is a number") + "; take one of "
                    + Stream.of(values()).filter(other -> other.fits(target)).toList());
        }
    }

    boolean fits(Target target) {
        return target.kind() == kind;
    }

    boolean needsProbabilities() {
        return this == LOG_LOSS || this == ROC_AUC;
    }

    /** A score as people read it: four decimals, or four digits where it is tiny. */
    public static String text(double score) {
        return String.format(Locale.ROOT, score != 0 && Math.abs(score) < 0.001 ? "%.3e" : "%.4f", score);
    }

    @Override
    public String toString() {
        return title;
    }
}

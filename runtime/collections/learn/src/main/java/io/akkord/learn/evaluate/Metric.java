package io.akkord.learn.evaluate;

import io.akkord.api.Operation2;
import io.akkord.api.Portable;
import io.akkord.learn.data.Examples;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Target;
import io.akkord.learn.internal.fitting.Require;
import io.akkord.learn.model.Predictions;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * Lists the standard metrics for cross-validation, feature importance and hyperparameter search.
 *
 * <p>{@link #PRECISION}, {@link #RECALL} and {@link #F1} are macro averages, even for binary classification. The static
 * methods create per-class metrics, additional losses and custom metrics.
 */
public enum Metric implements Scorer {
    /** Selects the {@linkplain Evaluation#accuracy() fraction of correct predictions}. */
    ACCURACY("accuracy", Target.Kind.CLASSES, Evaluation::accuracy),
    /** Selects the {@linkplain Evaluation#balancedAccuracy() mean recall of the classes in the test rows}. */
    BALANCED_ACCURACY("balanced accuracy", Target.Kind.CLASSES, Evaluation::balancedAccuracy),
    /** Selects the {@linkplain Evaluation#precision() macro-averaged precision}. */
    PRECISION("precision", Target.Kind.CLASSES, Evaluation::precision),
    /** Selects the {@linkplain Evaluation#recall() macro-averaged recall}. */
    RECALL("recall", Target.Kind.CLASSES, Evaluation::recall),
    /** Selects the {@linkplain Evaluation#f1() macro-averaged F1 score}. */
    F1("F1", Target.Kind.CLASSES, Evaluation::f1),
    /** Selects the {@linkplain Evaluation#logLoss() log loss}, for which lower values are better. */
    LOG_LOSS("log loss", Target.Kind.CLASSES, Evaluation::logLoss),
    /** Selects the {@linkplain Evaluation#rocAuc() area under the ROC curve}. */
    ROC_AUC("ROC AUC", Target.Kind.CLASSES, Evaluation::rocAuc),
    /** Selects the root mean squared error, for which lower values are better. */
    RMSE("RMSE", Target.Kind.NUMBER, Evaluation::rmse),
    /** Selects the mean absolute error, for which lower values are better. */
    MAE("MAE", Target.Kind.NUMBER, Evaluation::mae),
    /** Selects the {@linkplain Evaluation#rSquared() coefficient of determination}. */
    R_SQUARED("R squared", Target.Kind.NUMBER, Evaluation::rSquared);

    private final String title;
    private final Target.Kind kind;
    private final ToDoubleFunction<Evaluation> value;

    Metric(String title, Target.Kind kind, ToDoubleFunction<Evaluation> value) {
        this.title = title;
        this.kind = kind;
        this.value = value;
    }

    /** Returns the default metric for a target: accuracy for classification and R squared for regression. */
    public static Metric usualFor(Target target) {
        return target.hasClasses() ? ACCURACY : R_SQUARED;
    }

    /** Returns a scorer for the precision of one class. */
    public static Scorer precision(String label) {
        return new ClassScorer(ClassScorer.Measure.PRECISION, label);
    }

    /** Returns a scorer for the recall of one class. */
    public static Scorer recall(String label) {
        return new ClassScorer(ClassScorer.Measure.RECALL, label);
    }

    /** Returns a scorer for the F1 score of one class. */
    public static Scorer f1(String label) {
        return new ClassScorer(ClassScorer.Measure.F1, label);
    }

    /** Returns a scorer for the average precision of one class. */
    public static Scorer averagePrecision(String label) {
        return new ClassScorer(ClassScorer.Measure.AVERAGE_PRECISION, label);
    }

    /**
     * Returns a scorer for the mean average precision of all classes in the test rows, even if there are only two
     * classes.
     */
    public static Scorer macroAveragePrecision() {
        return new MacroAveragePrecision();
    }

    /**
     * Returns a scorer for the mean pinball loss at a quantile from 0 to 1. Pass the scorer to {@code Evaluation.of} to
     * compute it.
     */
    public static Scorer pinballLoss(double quantile) {
        Require.that(quantile >= 0 && quantile <= 1, "the quantile", quantile, "a number from 0 to 1");
        return new MeanLoss.Pinball(quantile);
    }

    /** Returns a scorer for the mean Poisson deviance. Pass the scorer to {@code Evaluation.of} to compute it. */
    public static Scorer poissonDeviance() {
        return new MeanLoss.Poisson();
    }

    /**
     * Returns a custom metric for which higher values are better. Pass the scorer to {@code Evaluation.of} to compute
     * it.
     *
     * <p>The function runs in one task and receives the labels, weights and predictions of all test rows, but not their
     * features. Labels and predictions use the same class indices.
     *
     * @param name the name of the metric in reports
     * @param function the scoring function, which must not modify the arrays that it receives
     */
    public static Scorer score(String name, Operation2<Examples, Predictions, Double> function) {
        return new CustomScorer(name, false, Portable.of(function));
    }

    /** Returns a custom metric like {@link #score}, for which lower values are better. */
    public static Scorer loss(String name, Operation2<Examples, Predictions, Double> function) {
        return new CustomScorer(name, true, Portable.of(function));
    }

    @Override
    public double of(Evaluation evaluation) {
        return value.applyAsDouble(evaluation);
    }

    /** Returns the score with a sign that makes higher values better, negating losses and errors. */
    @Override
    public double merit(double score) {
        return this == LOG_LOSS || this == RMSE || this == MAE ? -score : score;
    }

    /** Throws a {@link LearnException} if this metric does not apply to the target. */
    @Override
    public void requireFit(Target target) {
        requireKind(this, kind, target);
    }

    static void requireKind(Scorer scorer, Target.Kind kind, Target target) {
        if (target.kind() != kind) {
            throw new LearnException(scorer + " does not apply to \"" + target.name() + "\", which "
                    + (target.hasClasses() ? "has classes" : "is a number") + "; use one of "
                    + Stream.of(values()).filter(other -> other.fits(target)).toList());
        }
    }

    boolean fits(Target target) {
        return target.kind() == kind;
    }

    boolean needsProbabilities() {
        return this == LOG_LOSS || this == ROC_AUC;
    }

    /**
     * Formats a score with four decimal places, or in scientific notation if its magnitude is nonzero and below 0.001.
     */
    public static String text(double score) {
        return String.format(Locale.ROOT, score != 0 && Math.abs(score) < 0.001 ? "%.3e" : "%.4f", score);
    }

    @Override
    public String toString() {
        return title;
    }
}

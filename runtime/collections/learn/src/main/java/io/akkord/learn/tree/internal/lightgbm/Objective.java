package io.akkord.learn.tree.internal.lightgbm;

import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Target;
import io.akkord.learn.internal.fitting.Logits;
import io.akkord.learn.model.Predictions;
import java.util.function.DoubleUnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * Says how the sums of trees become predictions.
 *
 * @param text as in the header of LightGBM's text; it is empty for Akkord's forests, whose leaves hold means or shares of classes
 */
public record Objective(String text) {

    private static final String CLASSES = " num_class:([2-9]|[1-9]\\d{1,3})";
    private static final String SIGMOID = " sigmoid:\\d+(\\.\\d+)?(e[-+]\\d\\d)?";
    private static final Pattern KNOWN = Pattern.compile("|(regression|regression_l1|huber|fair|quantile|mape)( sqrt)?"
            + "|poisson|gamma|tweedie|cross_entropy|cross_entropy_lambda|lambdarank|rank_xendcg"
            + "|binary" + SIGMOID + "|multiclass" + CLASSES + "|multiclassova" + CLASSES + SIGMOID);

    public Objective {
        if (!KNOWN.matcher(text).matches()) {
            throw new LearnException("the LightGBM text has the objective \"" + text
                    + "\", so the meaning of its scores is not known; train it with one of LightGBM's own objectives");
        }
    }

    public static Objective usualFor(Target target, boolean isForest) {
        int classes = target.classes().size();
        return new Objective(
                isForest
                        ? ""
                        : classes == 0
                                ? "regression"
                                : classes == 2 ? "binary sigmoid:1" : "multiclass num_class:" + classes);
    }

    private String name() {
        return text.split(" ")[0];
    }

    private double parameter(String key, double otherwise) {
        int at = text.indexOf(key + ":");
        return at < 0
                ? otherwise
                : Double.parseDouble(text.substring(at + key.length() + 1).split(" ")[0]);
    }

    /** It is 0 for a number. */
    public int classes() {
        return (int) parameter("num_class", name().equals("binary") ? 2 : 0);
    }

    /** Returns how many scores a row has. */
    public int outputs(Target target) {
        return (int) parameter("num_class", Logits.outputs(target.classes().size()));
    }

    public Predictions predictions(Target target, double[] scores) {
        int classes = target.classes().size();
        if (classes == 0) {
            return Predictions.of(target, DoubleStream.of(scores).map(link()).toArray());
        }
        double slope = parameter("sigmoid", 1);
        return Predictions.mostProbable(
                target,
                switch (name()) {
                    case "" ->
                        classes > 2
                                ? scores
                                : IntStream.range(0, 2 * scores.length)
                                        .mapToDouble(at -> at % 2 == 0 ? 1 - scores[at / 2] : scores[at / 2])
                                        .toArray();
                    case "binary" ->
                        Logits.probabilities(
                                DoubleStream.of(scores)
                                        .map(score -> slope * score)
                                        .toArray(),
                                2);
                    case "multiclassova" ->
                        DoubleStream.of(scores)
                                .map(score -> sigmoid(slope * score))
                                .toArray();
                    default ->
                        Logits.probabilities(
                                classes > 2
                                        ? scores
                                        : IntStream.range(0, scores.length / 2)
                                                .mapToDouble(row -> scores[2 * row + 1] - scores[2 * row])
                                                .toArray(),
                                classes);
                });
    }

    private DoubleUnaryOperator link() {
        return switch (name()) {
            case "poisson", "gamma", "tweedie" -> StrictMath::exp;
            case "cross_entropy" -> Objective::sigmoid;
            case "cross_entropy_lambda" -> score -> StrictMath.log1p(StrictMath.exp(score));
            default -> text.endsWith(" sqrt") ? score -> score * Math.abs(score) : score -> score;
        };
    }

    private static double sigmoid(double score) {
        return 1 / (1 + StrictMath.exp(-score));
    }
}

package io.akkord.learn.evaluate;

import io.akkord.api.internal.WorkerCallable;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Examples;
import io.akkord.learn.data.ImagePreprocessing;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.Target;
import io.akkord.learn.internal.convert.FeatureMatch;
import io.akkord.learn.internal.convert.LabelMatch;
import io.akkord.learn.internal.convert.ModelParts;
import io.akkord.learn.internal.convert.RefusedRow;
import io.akkord.learn.model.Model;
import io.akkord.learn.model.ModelFunction;
import io.akkord.learn.model.Predictions;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * For workers: holds what a model predicts against the labels of rows with this layout and target.
 *
 * @param refusesUnknown whether the model's rule for unknown categories holds. In a fold, a rare one is unknown by chance.
 * @param refusesPositions whether named columns are refused for a model that cannot check their order
 * @param refusesEstimates whether the curves refuse an area that they do not know exactly
 * @param keepsAll whether the curves keep all probabilities, however many there are
 */
@WorkerCallable
record Judge(
        Layout layout,
        Target target,
        boolean refusesUnknown,
        boolean refusesPositions,
        boolean refusesEstimates,
        boolean keepsAll) {
    public static Judge of(Dataset test) {
        if (test.target().kind() == Target.Kind.NONE) {
            throw new LearnException("an evaluation needs labels, but the data has none; create the dataset with"
                    + " classes(...) or number(...)");
        }
        ConfusionMatrix.requireRoom(test.target().classes());
        return new Judge(
                test.layout(),
                test.target(),
                !test.isSplit(),
                true,
                true,
                !ExactAreas.of(test).isNeeded());
    }

    /** For workers: the judge of stored graphs. */
    public static Judge ofAny(Dataset test) {
        Judge strict = of(test);
        return new Judge(strict.layout, strict.target, false, false, false, false);
    }

    /** Returns a judge whose curves have as many points as a score needs that is computed in one pass. */
    Judge forOnly(Scorer scorer) {
        boolean isArea = scorer == Metric.ROC_AUC
                || scorer instanceof MacroAveragePrecision
                || (scorer instanceof ClassScorer one && one.measure() == ClassScorer.Measure.AVERAGE_PRECISION);
        return new Judge(layout, target, refusesUnknown, refusesPositions, refusesEstimates, isArea);
    }

    /** For workers. */
    public Evaluation evaluate(Model model, Examples examples) {
        return compare(outcomeOf(model, examples));
    }

    /** For workers. */
    public Outcome outcomeOf(Model model, Examples examples) {
        FeatureMatch match = match(model);
        try (ModelFunction function = function(model)) {
            return predict(match, function, examples);
        }
    }

    ModelFunction function(Model model) {
        return (refusesUnknown ? model : ModelParts.allowingUnknownCategories(model)).function();
    }

    Outcome predict(FeatureMatch match, ModelFunction function, Examples examples) {
        Rows rows = match.apply(examples.rows());
        try {
            return outcome(function.apply(rows), examples);
        } catch (LearnException refusal) {
            int row = RefusedRow.find(refusal, function, rows).orElseThrow(() -> refusal);
            throw RefusedRow.showing(refusal, layout, examples.rows(), row);
        }
    }

    /** Refuses a model whose features or labels the rows do not have. */
    FeatureMatch match(Model model) {
        FeatureMatch match = FeatureMatch.of(model, layout, !refusesPositions);
        Optional<ImagePreprocessing> images = model.imagePreprocessing();
        boolean pads = images.flatMap(ImagePreprocessing::letterbox).isPresent();
        if (pads || images.filter(input -> input.shorterSide() > 0).isPresent()) {
            throw new LearnException(
                    "the model " + (pads ? "letterboxes" : "crops")
                            + " its images, but those of a dataset are stretched, so the scores would not be those of its predictions;"
                            + " compare the labels of Inference.predictImages, or use withResize(0) to evaluate it on the rows as they are");
        }
        Target fitted = model.target();
        if (fitted.kind() != target.kind()
                || (target.hasClasses()
                        && Collections.disjoint(fitted.classes(), LabelMatch.of(fitted.classes(), target.classes())))) {
            throw new LearnException("the model predicts " + words(fitted) + ", but the rows have " + words(target)
                    + "; give labels like those that it was fitted to");
        }
        return match;
    }

    private static String words(Target target) {
        return "\"" + target.name() + "\" as " + (target.hasClasses() ? "one of " + target.classes() : "a number");
    }

    private Outcome outcome(Predictions said, Examples examples) {
        requireFinite(said.values());
        requireFinite(said.probabilities());
        Rows none = Rows.of(examples.count(), 0, new double[0]);
        if (!target.hasClasses()) {
            return new Outcome(examples.with(none), said);
        }
        List<String> names = LabelMatch.of(said.target().classes(), target.classes());
        List<String> classes = Stream.concat(said.target().classes().stream(), names.stream())
                .distinct()
                .toList();
        int[] index = names.stream().mapToInt(classes::indexOf).toArray();
        double[] labels =
                DoubleStream.of(examples.labels()).map(own -> index[(int) own]).toArray();
        return new Outcome(new Examples(none, classes, labels, examples.weights()), said);
    }

    Evaluation compare(Outcome outcome) {
        Examples truth = outcome.truth();
        Predictions said = outcome.predicted();
        if (!target.hasClasses()) {
            return new Evaluation(
                    target, truth.count(), ConfusionMatrix.NONE, List.of(), Residuals.of(said.values(), truth));
        }
        List<String> classes = truth.classes();
        List<Curve> curves = IntStream.range(0, said.hasProbabilities() ? classes.size() : 0)
                .mapToObj(label -> Curve.of(label, outcome, keepsAll, refusesEstimates))
                .toList();
        return new Evaluation(
                new Target(target.kind(), target.name(), classes),
                truth.count(),
                ConfusionMatrix.of(said.values(), truth),
                curves,
                Residuals.NONE);
    }

    private static void requireFinite(double[] predicted) {
        DoubleStream.of(predicted)
                .filter(value -> !Double.isFinite(value))
                .findFirst()
                .ifPresent(value -> {
                    throw new LearnException("the model predicts " + value
                            + ", so its training has diverged; scale the features, or lower the learning rate");
                });
    }
}

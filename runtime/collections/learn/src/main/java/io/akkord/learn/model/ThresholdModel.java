package io.akkord.learn.model;

import io.akkord.learn.data.ImagePreprocessing;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.Target;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/**
 * Predicts one class if its probability reaches a threshold, and otherwise predicts the most probable remaining class.
 * The probabilities are unchanged. The threshold is saved with the model and overrides any threshold of the wrapped
 * model.
 *
 * @param model the wrapped model, which must provide probabilities
 * @param label the class to which the threshold applies
 * @param threshold the minimum probability at which the class is predicted
 */
public record ThresholdModel(Model model, String label, double threshold) implements Model {

    /** Creates a model, requiring a known class and a threshold from 0 to 1. */
    public ThresholdModel {
        model.target().indexOf(label);
        requireProbability(threshold);
    }

    /** Returns a model that predicts {@code label} when its probability is at least {@code threshold}. */
    public static ThresholdModel of(Model model, String label, double threshold) {
        return new ThresholdModel(model, label, threshold);
    }

    static void requireProbability(double threshold) {
        if (!(threshold >= 0 && threshold <= 1)) {
            throw new LearnException("the threshold is " + threshold + "; give a probability from 0 to 1");
        }
    }

    @Override
    public Layout layout() {
        return model.layout();
    }

    @Override
    public Target target() {
        return model.target();
    }

    @Override
    public Map<String, Double> importance() {
        return model.importance();
    }

    @Override
    public Optional<LearningCurve> learningCurve() {
        return model.learningCurve();
    }

    /** Writes only the wrapped model, because the threshold is saved separately. */
    @Override
    public Optional<ImagePreprocessing> imagePreprocessing() {
        return model.imagePreprocessing();
    }

    @Override
    public void write(ModelWriter out) throws IOException {
        model.write(out);
    }

    @Override
    public Predictor predictor() {
        Predictor inner = model.predictor();
        return new Predictor() {
            @Override
            public Predictions predict(Rows rows) {
                return decide(inner.predict(rows));
            }

            @Override
            public boolean takesSparse() {
                return inner.takesSparse();
            }

            @Override
            public void close() {
                inner.close();
            }
        };
    }

    private Predictions decide(Predictions plain) {
        if (!plain.hasProbabilities()) {
            throw new LearnException("a threshold needs probabilities, and this model gives none; fit one that does");
        }
        Target target = plain.target();
        double[] ranks = plain.probabilities().clone();
        for (int at = target.indexOf(label);
                at < ranks.length;
                at += target.classes().size()) {
            ranks[at] = ranks[at] >= threshold ? Double.POSITIVE_INFINITY : Double.NEGATIVE_INFINITY;
        }
        return new Predictions(target, Predictions.mostProbable(target, ranks).values(), plain.probabilities());
    }
}

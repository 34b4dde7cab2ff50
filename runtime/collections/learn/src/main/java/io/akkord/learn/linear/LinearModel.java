package io.akkord.learn.linear;

import io.akkord.learn.data.Layout;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.Target;
import io.akkord.learn.internal.fitting.Logits;
import io.akkord.learn.internal.fitting.SparsePredictor;
import io.akkord.learn.model.Model;
import io.akkord.learn.model.ModelReader;
import io.akkord.learn.model.ModelWriter;
import io.akkord.learn.model.Predictions;
import io.akkord.learn.model.Predictor;
import java.io.IOException;
import java.util.stream.DoubleStream;

/**
 * Predicts from scores that are weighted sums of the features. As in scikit-learn, regression has one score, binary
 * classification has one score for the second class, and multiclass classification has one score per class. Arrays are
 * shared rather than copied, so do not modify them.
 *
 * @param layout the features that the model accepts
 * @param target the label that the model predicts
 * @param coefficients a row-major matrix with one row per score and one column per feature
 * @param intercepts one intercept per score
 * @param isLogistic whether the scores are log-odds from which probabilities are calculated
 */
public record LinearModel(Layout layout, Target target, double[] coefficients, double[] intercepts, boolean isLogistic)
        implements Model {

    /** Creates a model, requiring all coefficients and intercepts to be finite. */
    public LinearModel {
        if (!DoubleStream.concat(DoubleStream.of(coefficients), DoubleStream.of(intercepts))
                .allMatch(Double::isFinite)) {
            throw new LearnException("a coefficient of the linear model is not finite; fit it to smaller numbers");
        }
    }

    @Override
    public void write(ModelWriter out) throws IOException {
        out.setting("logistic", isLogistic);
        out.array("coefficients", coefficients, intercepts.length, layout.width());
        out.array("intercepts", intercepts, intercepts.length);
    }

    /** Reads the saved form of a linear model. Applications call {@code Models.load} instead. */
    public static LinearModel read(ModelReader in) throws IOException {
        int outputs = Logits.outputs(in.target().classes().size());
        return new LinearModel(
                in.layout(),
                in.target(),
                in.array("coefficients", outputs, in.layout().width()),
                in.array("intercepts", outputs),
                in.setting("logistic", Boolean.class));
    }

    @Override
    public Predictor predictor() {
        return new SparsePredictor(this::predictions);
    }

    private Predictions predictions(Rows rows) {
        rows.requireComplete(layout);
        double[] scores = scores(rows);
        if (!target.hasClasses()) {
            return Predictions.of(target, scores);
        }
        Predictions likeliest = Predictions.mostProbable(
                target, Logits.probabilities(scores, target.classes().size()));
        return isLogistic ? likeliest : Predictions.of(target, likeliest.values());
    }

    private double[] scores(Rows rows) {
        int width = rows.width();
        int outputs = intercepts.length;
        double[] scores = Rows.allocate(rows.count(), outputs);
        for (int at = 0; at < scores.length; at++) {
            int start = rows.start(at / outputs);
            int end = rows.start(at / outputs + 1);
            int own = at % outputs * width;
            double sum = intercepts[at % outputs];
            for (int stored = start; stored < end; stored++) {
                sum += coefficients[own + (rows.isSparse() ? rows.column(stored) : stored - start)]
                        * rows.values()[stored];
            }
            scores[at] = sum;
        }
        return scores;
    }
}

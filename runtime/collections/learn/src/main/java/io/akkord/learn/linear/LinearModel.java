package io.akkord.learn.linear;

import io.akkord.learn.data.Layout;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.Target;
import io.akkord.learn.fitting.Logits;
import io.akkord.learn.fitting.SparsePredictor;
import io.akkord.learn.model.Model;
import io.akkord.learn.model.ModelReader;
import io.akkord.learn.model.ModelWriter;
import io.akkord.learn.model.Predictions;
import io.akkord.learn.model.Predictor;
import java.io.IOException;
import java.util.stream.DoubleStream;

/**
 * Scores that are a weighted sum of the features, as scikit-learn has them: one for a number, one for two classes, which speaks for the
 * second, and else one for each class. The arrays are shared, not copied: leave them alone.
 *
 * @param coefficients score after score, one for each feature
 * @param isLogistic whether the scores are log-odds, and give probabilities
 */
public record LinearModel(Layout layout, Target target, double[] coefficients, double[] intercepts, boolean isLogistic)
        implements Model {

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

package io.akkord.learn.prepare;

import io.akkord.api.internal.WorkerCallable;
import io.akkord.learn.data.ImagePreprocessing;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.Target;
import io.akkord.learn.data.Transform;
import io.akkord.learn.model.LearningCurve;
import io.akkord.learn.model.Model;
import io.akkord.learn.model.ModelFunction;
import io.akkord.learn.model.ModelWriter;
import io.akkord.learn.model.Predictions;
import io.akkord.learn.model.Predictor;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Applies fitted preprocessing steps to raw rows and passes the result to a model.
 *
 * @param layout the features of the raw rows
 * @param steps the fitted steps in order
 * @param model the model that receives the transformed rows
 */
public record PreparedModel(Layout layout, List<Transform> steps, Model model) implements Model {

    /** A step may make thousands of numbers of one text, so it is given only as many rows as become so many numbers. */
    private static final int NUMBERS_AT_ONCE = 4 << 20;

    /** Creates a model with an immutable copy of the steps. */
    public PreparedModel {
        steps = List.copyOf(steps);
    }

    /** Prepends a fitted step to a model. */
    @WorkerCallable
    static Model of(Layout layout, Transform first, Model model) {
        if (model instanceof PreparedModel rest) {
            List<Transform> all =
                    Stream.concat(Stream.of(first), rest.steps.stream()).toList();
            return new PreparedModel(layout, all, rest.model);
        }
        return new PreparedModel(layout, List.of(first), model);
    }

    @Override
    public Target target() {
        return model.target();
    }

    /** Returns the importance of the transformed features, rather than the raw columns. */
    @Override
    public Map<String, Double> importance() {
        return model.importance();
    }

    @Override
    public Optional<LearningCurve> learningCurve() {
        return model.learningCurve();
    }

    /** Writes only the wrapped model, because each step is saved separately. */
    @Override
    public Optional<ImagePreprocessing> imagePreprocessing() {
        return steps.stream().findFirst().flatMap(Transform::imagePreprocessing).or(model::imagePreprocessing);
    }

    @Override
    public void write(ModelWriter out) throws IOException {
        model.write(out);
    }

    @Override
    public Predictor predictor() {
        double stored = layout.width();
        double widest = 1;
        for (Transform step : steps) {
            stored = step.storedPerRow(stored);
            widest = Math.max(widest, stored);
        }
        int atOnce = (int) Math.max(1, NUMBERS_AT_ONCE / widest);
        ModelFunction function = model.function();
        return new Predictor() {
            @Override
            public Predictions predict(Rows rows) {
                return Predictions.joined(rows.slices(atOnce)
                        .map(slice -> function.apply(prepared(slice)))
                        .toList());
            }

            @Override
            public void close() {
                function.close();
            }
        };
    }

    private Rows prepared(Rows raw) {
        Rows rows = raw;
        for (Transform step : steps) {
            rows = step.applySparse(rows);
        }
        return rows;
    }
}

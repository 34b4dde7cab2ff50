package io.akkord.learn.model;

import io.akkord.image.Image;
import io.akkord.learn.data.ImagePreprocessing;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.Target;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/**
 * Represents a fitted model, which can predict without a session. Implementations are records of plain data in open
 * formats, never serialized library objects.
 *
 * <p>Use {@link #function()} to serve predictions, {@code Inference} to predict entire collections, and {@code Models}
 * to save and load models.
 *
 * <pre>{@code
 * Model model = Models.load("iris-model");
 * try (ModelFunction function = model.function()) {
 *     String species = function.apply(Rows.of(new double[] {5.1, 3.5, 1.4, 0.2})).label(0);
 * }
 * }</pre>
 */
public interface Model {

    /** Returns the names and the order of the features that this model accepts. */
    Layout layout();

    /** Returns the label that this model predicts, including its class names. */
    Target target();

    /**
     * Loads a low-level predictor, which the caller must close. Applications should use {@link #function()}, which also
     * validates rows.
     */
    Predictor predictor();

    /**
     * Writes the model's parameters, excluding its {@link #layout()} and {@link #target()}. Applications call
     * {@code Models.save} instead.
     */
    void write(ModelWriter out) throws IOException;

    /**
     * Returns the importance of each feature in descending order, normalized to a sum of 1. The map is empty if the
     * model has no built-in importance.
     */
    default Map<String, Double> importance() {
        return Map.of();
    }

    /** Returns the loss after each round or epoch, if training recorded a learning curve. */
    default Optional<LearningCurve> learningCurve() {
        return Optional.empty();
    }

    /** Returns how images are prepared for this model. If the result is empty, they are stretched to its size. */
    default Optional<ImagePreprocessing> imagePreprocessing() {
        return Optional.empty();
    }

    /**
     * Loads the model as a thread-safe function for repeated predictions. Close the function to release its resources.
     */
    default ModelFunction function() {
        return new ModelFunction(layout(), target(), imagePreprocessing(), predictor());
    }

    /**
     * Loads the model, predicts one batch, and releases the model again. Use {@link #function()} for repeated
     * predictions.
     *
     * @throws io.akkord.learn.data.LearnException if the rows do not match the layout, or contain values that the model
     *     cannot handle
     */
    default Predictions predict(Rows rows) {
        try (ModelFunction function = function()) {
            return function.apply(rows);
        }
    }

    /**
     * Predicts one image of any size, which is prepared in the same way as by {@code Inference.predictImages}.
     *
     * @throws io.akkord.learn.data.LearnException if the model does not take images
     * @throws io.akkord.image.raster.ImageException if the image is damaged
     */
    default Predictions predict(Image image) {
        try (ModelFunction function = function()) {
            return function.apply(image);
        }
    }
}

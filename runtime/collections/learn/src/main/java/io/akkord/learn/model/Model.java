package io.akkord.learn.model;

import io.akkord.learn.data.Layout;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.Target;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/** What was learnt. It is a record of plain data in an open format, never a serialized object of a library. */
public interface Model {

    /** Of the rows that it takes. */
    Layout layout();

    Target target();

    /** Loads what is needed to predict; who asks closes it. Programs take {@link #function()}, which also checks the rows. */
    Predictor predictor();

    /** Writes what {@link #layout()} and {@link #target()} do not say. */
    void write(ModelWriter out) throws IOException;

    /** How much each feature matters, the greatest first and 1 in all; empty if this kind of model does not tell. */
    default Map<String, Double> importance() {
        return Map.of();
    }

    /** Returns the loss after each round or epoch, if the training has recorded it. */
    default Optional<LearningCurve> learningCurve() {
        return Optional.empty();
    }

    /** As an ordinary function, for services. */
    default ModelFunction function() {
        return new ModelFunction(layout(), target(), predictor());
    }

    /** Predicts once; {@link #function()} stays loaded. */
    default Predictions predict(Rows rows) {
        try (ModelFunction function = function()) {
            return function.apply(rows);
        }
    }
}

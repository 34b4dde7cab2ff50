package io.akkord.learn.model;

import java.util.Arrays;
import java.util.List;

/**
 * Pairs an input record with its prediction.
 *
 * @param record the input record
 * @param label the predicted class name, or an empty string for regression
 * @param value the predicted number or class index
 * @param probabilities the probability of each class, or an empty list if the model has no probabilities
 */
public record Predicted<R>(R record, String label, double value, List<Double> probabilities) {

    /** Creates a prediction with an immutable copy of the probabilities. */
    public Predicted {
        probabilities = List.copyOf(probabilities);
    }

    /** Pairs a record with the prediction at the given row of a batch. */
    public static <R> Predicted<R> of(R record, Predictions all, int row) {
        int classes = all.hasProbabilities() ? all.target().classes().size() : 0;
        return new Predicted<>(
                record,
                all.target().hasClasses() ? all.label(row) : "",
                all.values()[row],
                Arrays.stream(all.probabilities(), row * classes, (row + 1) * classes)
                        .boxed()
                        .toList());
    }
}

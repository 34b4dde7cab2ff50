package io.akkord.learn.evaluate;

import io.akkord.learn.data.Examples;
import io.akkord.learn.model.Predictions;
import java.util.stream.IntStream;

/**
 * The labels of some rows with what a model predicts for them.
 *
 * @param truth has no features; its classes are those of the model, then those that only the rows have
 */
record Outcome(Examples truth, Predictions predicted) {

    /** A class that the model does not know has none. */
    double[] probabilities(int label) {
        int known = predicted.target().classes().size();
        return IntStream.range(0, predicted.count())
                .mapToDouble(row -> label < known ? predicted.probabilities()[row * known + label] : 0)
                .toArray();
    }
}

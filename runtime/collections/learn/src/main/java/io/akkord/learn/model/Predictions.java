package io.akkord.learn.model;

import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Target;
import java.util.Arrays;
import java.util.List;

/**
 * Holds a model's predictions for a batch of rows. Arrays are shared rather than copied, so do not modify them.
 *
 * @param target the predicted label and its class names
 * @param values the predicted number or class index of each row
 * @param probabilities a row-major matrix with one column per class, or an empty array if the model has no
 *     probabilities
 */
public record Predictions(Target target, double[] values, double[] probabilities) {

    /** Creates predictions without probabilities. */
    public static Predictions of(Target target, double[] values) {
        return new Predictions(target, values, new double[0]);
    }

    /** Creates predictions that select the most probable class of each row. Ties go to the first class. */
    public static Predictions mostProbable(Target target, double[] probabilities) {
        int classes = target.classes().size();
        double[] values = new double[probabilities.length / classes];
        for (int row = 0; row < values.length; row++) {
            int best = 0;
            for (int other = 1; other < classes; other++) {
                best = probabilities[row * classes + other] > probabilities[row * classes + best] ? other : best;
            }
            values[row] = best;
        }
        return new Predictions(target, values, probabilities);
    }

    /** Concatenates a nonempty list of prediction batches. */
    public static Predictions joined(List<Predictions> pieces) {
        if (pieces.size() == 1) {
            return pieces.getFirst();
        }
        return new Predictions(
                pieces.getFirst().target,
                pieces.stream()
                        .flatMapToDouble(piece -> Arrays.stream(piece.values))
                        .toArray(),
                pieces.stream()
                        .flatMapToDouble(piece -> Arrays.stream(piece.probabilities))
                        .toArray());
    }

    /** Returns the number of predicted rows. */
    public int count() {
        return values.length;
    }

    /**
     * Returns the predicted class name of a row.
     *
     * @throws LearnException if these are regression predictions
     */
    public String label(int row) {
        if (!target.hasClasses()) {
            throw new LearnException("\"" + target.name() + "\" is a number, and has no classes; ask for values()");
        }
        return target.classes().get((int) values[row]);
    }

    /** Returns whether these predictions include class probabilities. */
    public boolean hasProbabilities() {
        return probabilities.length > 0;
    }

    /**
     * Returns the probability that a row belongs to the given class.
     *
     * @throws LearnException if the class is unknown or the model has no probabilities
     */
    public double probability(int row, String label) {
        int index = target.indexOf(label);
        if (!hasProbabilities()) {
            throw new LearnException("this kind of model gives no probabilities; ask for label(row)");
        }
        return probabilities[row * target.classes().size() + index];
    }
}

package io.akkord.learn.model;

import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Target;
import java.util.Arrays;
import java.util.List;

/**
 * What a model says of some rows. The arrays are shared, not copied: leave them alone.
 *
 * @param values for each row the index of its class, or a number
 * @param probabilities row after row one for each class; none if the model gives none
 */
public record Predictions(Target target, double[] values, double[] probabilities) {

    /** Without probabilities. */
    public static Predictions of(Target target, double[] values) {
        return new Predictions(target, values, new double[0]);
    }

    /** The most probable class of each row; of equal ones the first. */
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

    /** One after the other; there must be at least one. */
    public static Predictions joined(List<Predictions> pieces) {
        if (pieces.size() == 1) {
            return pieces.get(0);
        }
        return new Predictions(
                pieces.get(0).target,
                pieces.stream()
                        .flatMapToDouble(piece -> Arrays.stream(piece.values))
                        .toArray(),
                pieces.stream()
                        .flatMapToDouble(piece -> Arrays.stream(piece.probabilities))
                        .toArray());
    }

    public int count() {
        return values.length;
    }

    /** The name of the row's class. */
    public String label(int row) {
        if (!target.hasClasses()) {
            throw new LearnException("\"" + target.name() + "\" is a number, and has no classes; ask for values()");
        }
        return target.classes().get((int) values[row]);
    }

    public boolean hasProbabilities() {
        return probabilities.length > 0;
    }

    public double probability(int row, String label) {
        int index = target.indexOf(label);
        if (!hasProbabilities()) {
            throw new LearnException("this kind of model gives no probabilities; ask for label(row)");
        }
        return probabilities[row * target.classes().size() + index];
    }
}

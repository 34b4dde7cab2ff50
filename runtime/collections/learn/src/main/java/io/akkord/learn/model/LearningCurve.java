package io.akkord.learn.model;

import java.util.List;

/**
 * Records the mean loss after each boosting round or network epoch, including rounds and epochs that early stopping
 * discarded.
 *
 * @param training the losses on the training rows
 * @param validation the losses on the validation rows, or an empty list if there were no validation rows
 * @param kept the number of rounds or epochs that the model retains
 */
public record LearningCurve(List<Double> training, List<Double> validation, int kept) {

    /** Creates a curve with immutable copies of the lists. */
    public LearningCurve {
        training = List.copyOf(training);
        validation = List.copyOf(validation);
    }
}

package io.akkord.learn.model;

import java.util.List;

/**
 * The mean loss after each round of boosting, or each epoch of a network. It includes those that early stopping has discarded.
 *
 * @param validation is empty if there were no validation rows
 * @param kept how many rounds or epochs the model consists of
 */
public record LearningCurve(List<Double> training, List<Double> validation, int kept) {

    public LearningCurve {
        training = List.copyOf(training);
        validation = List.copyOf(validation);
    }
}

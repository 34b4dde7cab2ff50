package io.akkord.learn.evaluate;

import io.akkord.learn.data.Examples;
import io.akkord.learn.model.Predictions;

/**
 * The labels of some rows with what a model predicts for them.
 *
 * @param truth has no features; its classes are those of the model, then those that only the rows have
 */
record Outcome(Examples truth, Predictions predicted) {}

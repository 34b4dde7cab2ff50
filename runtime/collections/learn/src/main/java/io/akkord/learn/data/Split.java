package io.akkord.learn.data;

/**
 * Pairs a training set with a test set.
 *
 * @param training the rows to which a model is fitted
 * @param test the held-out rows on which the model is evaluated
 */
public record Split(Dataset training, Dataset test) {}

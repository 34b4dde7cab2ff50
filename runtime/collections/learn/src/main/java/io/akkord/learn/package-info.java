/**
 * Provides the entry points for machine learning. {@link io.akkord.learn.Datasets} creates training data,
 * {@link io.akkord.learn.Inference} predicts collections, and {@link io.akkord.learn.Models} saves and loads models.
 * These classes are thread-safe.
 */
@NullMarked
package io.akkord.learn;

import org.jspecify.annotations.NullMarked;

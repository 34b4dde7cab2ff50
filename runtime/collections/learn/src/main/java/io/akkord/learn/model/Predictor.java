package io.akkord.learn.model;

import io.akkord.learn.data.Rows;

/**
 * Represents a loaded model, which may hold native resources. Implementations must be thread-safe until they are
 * closed.
 */
public interface Predictor extends AutoCloseable {

    /** Predicts a nonempty batch of rows that match the model's layout. */
    Predictions predict(Rows rows);

    /**
     * Returns whether {@link #predict} accepts sparse rows. By default, sparse rows are converted to dense slices
     * first.
     */
    default boolean takesSparse() {
        return false;
    }

    @Override
    default void close() {}
}

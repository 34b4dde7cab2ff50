package io.akkord.learn.model;

import io.akkord.learn.data.Rows;

/** A model that is loaded, perhaps into a native library. Safe for use by several threads until it is closed. */
public interface Predictor extends AutoCloseable {

    /** For one or more rows that fit the model's layout. */
    Predictions predict(Rows rows);

    /** Says whether {@link #predict} may be given sparse rows. If not, they are made dense for it, a slice at a time. */
    default boolean takesSparse() {
        return false;
    }

    @Override
    default void close() {}
}

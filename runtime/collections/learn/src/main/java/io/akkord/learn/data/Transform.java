package io.akkord.learn.data;

import java.util.Optional;

/**
 * Represents a fitted preprocessing step, which derives new features from each row. Implementations must be records,
 * because transforms are sent to workers and saved with models.
 */
public interface Transform {

    /** Returns the layout of the output rows. */
    Layout layout();

    /** Transforms a batch without modifying it. Each output row must depend only on the corresponding input row. */
    Rows apply(Rows rows);

    /** Returns whether the output is free of missing numbers for every input. The default is false. */
    default boolean fills() {
        return false;
    }

    /**
     * Transforms dense or sparse rows, and may return sparse rows. The default implementation passes dense slices to
     * {@link #apply}.
     */
    default Rows applySparse(Rows rows) {
        return rows.isSparse() ? Rows.joined(rows.denseSlices().map(this::apply).toList()) : apply(rows);
    }

    /**
     * Estimates the number of values that {@link #applySparse} stores per output row.
     *
     * @param given the average number of stored values per input row
     */
    default double storedPerRow(double given) {
        return layout().width();
    }

    /** Returns how an image must be prepared, if this step is a pretrained network that takes pixels. */
    default Optional<ImagePreprocessing> imagePreprocessing() {
        return Optional.empty();
    }

    /**
     * Returns a step that accepts categories which it has not seen in training, where this one refuses them. The default
     * implementation returns this step.
     */
    default Transform allowingUnknownCategories() {
        return this;
    }
}

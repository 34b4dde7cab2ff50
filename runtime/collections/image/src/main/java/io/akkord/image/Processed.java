package io.akkord.image;

import org.jspecify.annotations.Nullable;

/**
 * Holds the outcome of processing one image.
 *
 * @param name the image's file or assigned name
 * @param value the result, or null if the image was skipped as damaged
 * @param damage the reason why the image was skipped, or an empty string
 */
public record Processed<T>(String name, @Nullable T value, String damage) {

    /** Returns whether the image was skipped because it could not be read. */
    public boolean isDamaged() {
        return value == null;
    }
}

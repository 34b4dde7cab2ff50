package io.akkord.learn.model;

import io.akkord.learn.data.Layout;
import io.akkord.learn.data.Target;
import java.io.IOException;

/**
 * Reads the data that a model wrote to a {@link ModelWriter}. Missing or mismatched data causes a
 * {@link io.akkord.learn.data.LearnException}.
 */
public interface ModelReader {

    /** Returns the layout of the input of the model or step that is being read. */
    Layout layout();

    /** Returns the target of the saved model. */
    Target target();

    /** Returns a setting from {@code model.json}, converted to the given type. */
    <T> T setting(String name, Class<T> type);

    /** Returns the contents of a file of the saved model. */
    byte[] file(String name) throws IOException;

    /**
     * Returns the values of a saved array in row-major order.
     *
     * @param shape the required shape, with -1 for an axis of any length
     */
    double[] array(String name, int... shape) throws IOException;

    /** Returns whether a setting exists.  */
    default boolean has(String setting) {
        return false;
    }
}

package io.akkord.learn.model;

import java.io.IOException;

/**
 * Receives the data of a model that is being saved. Settings go into {@code model.json}, and other data goes into
 * separate files.
 */
public interface ModelWriter {

    /**
     * Writes a setting to {@code model.json}.
     *
     * @param value a string, number or boolean, or a list or record of such values
     */
    void setting(String name, Object value);

    /** Writes a file with the given name and contents to the model's directory. */
    void file(String name, byte[] content) throws IOException;

    /** Writes row-major values to the NumPy file {@code NAME.npy}. */
    void array(String name, double[] values, int... shape) throws IOException;
}

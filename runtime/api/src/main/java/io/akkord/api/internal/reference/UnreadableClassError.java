package io.akkord.api.internal.reference;

import java.io.IOException;

/**
 * A class file exists, but cannot be read now. On a worker, the task that needs it waits. This is not an exception, which a
 * workflow might catch and take for the failure of a step.
 */
public final class UnreadableClassError extends Error {
    private static final long serialVersionUID = 1L;

    UnreadableClassError(String file, IOException cause) {
        super("the class file " + file + " cannot be read: " + cause, cause);
    }
}

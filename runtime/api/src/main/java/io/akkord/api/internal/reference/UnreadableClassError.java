package io.akkord.api.internal.reference;

import java.io.IOException;
import java.nio.file.NoSuchFileException;

/**
 * A class file or a resource exists, but cannot be read now. On a worker, the task that needs it waits. This is not an exception, which a
 * workflow might catch and take for the failure of a step.
 */
public final class UnreadableClassError extends Error {
    private static final long serialVersionUID = 1L;

    private final transient Runnable readAgain;

    UnreadableClassError(String file, IOException cause, Runnable readAgain) {
        super(
                "the file " + file + " cannot be read: " + cause
                        + (cause instanceof NoSuchFileException
                                ? "; if its jar was deleted for good, restart the program"
                                : ""),
                cause);
        this.readAgain = readAgain;
    }

    /** Reads the file again, and returns whether that still fails. */
    public boolean persists() {
        try {
            readAgain.run();
            return false;
        } catch (UnreadableClassError _) {
            return true;
        }
    }
}

package io.akkord.api.internal.reference;

import java.io.IOException;
import java.nio.file.NoSuchFileException;

/**
 * A class file exists, but cannot be read now. On a worker, the task that needs it waits. This is not an exception, which a
 * workflow might catch and take for the failure of a step.
 */
public final class UnreadableClassError extends Error {
    private static final long serialVersionUID = 1L;

    private final transient ClassLoader loader;
    private final String name;

    UnreadableClassError(ClassLoader loader, String name, IOException cause) {
        super(
                "the file of class " + name + " cannot be read: " + cause
                        + (cause instanceof NoSuchFileException
                                ? "; if its jar was deleted for good, restart the program"
                                : ""),
                cause);
        this.loader = loader;
        this.name = name;
    }

    /** Reads the file again, and returns whether that still fails. */
    public boolean persists() {
        try {
            ClassBytes.of(loader, name);
            return false;
        } catch (UnreadableClassError _) {
            return true;
        }
    }
}

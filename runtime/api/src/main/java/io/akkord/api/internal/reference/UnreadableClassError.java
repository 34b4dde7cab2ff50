package io.akkord.api.internal.reference;

import java.nio.file.NoSuchFileException;

/**
 * A class file or a resource exists, but cannot be read now. On a worker, the task that needs it waits. This is not an exception, which a
 * workflow might catch and take for the failure of a step.
 */
public final class UnreadableClassError extends Error {
    private static final long serialVersionUID = 1L;

    private final transient ClassLoader loader;
    private final String file;

    public UnreadableClassError(ClassLoader loader, String file, Exception cause) {
        super(
                "the file " + file + " cannot be read: " + cause
                        + (cause instanceof NoSuchFileException
                                ? "; if its jar was deleted for good, restart the program"
                                : ""),
                cause);
        this.loader = loader;
        this.file = file;
    }

    /** Reads the file again, and returns whether that still fails. */
    public boolean persists() {
        try {
            ClassBytes.ofResource(loader, file);
            return false;
        } catch (UnreadableClassError _) {
            return true;
        }
    }
}

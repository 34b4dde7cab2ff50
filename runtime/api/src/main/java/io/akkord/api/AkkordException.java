package io.akkord.api;

import org.jspecify.annotations.Nullable;

/**
 * Serves as the base class of Akkord's unchecked exceptions. The message describes the problem, the offending value and
 * the remedy.
 */
public class AkkordException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with the given message. */
    public AkkordException(String message) {
        super(message);
    }

    /** Creates an exception with the given message and cause. The cause may be null. */
    public AkkordException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}

package io.akkord.stream.value;

import io.akkord.api.AkkordException;

/** Signals a stream error that retrying cannot fix, such as incompatible state, a missing topic or lost records. */
public final class StreamException extends AkkordException {

    private static final long serialVersionUID = 1L;

    /** Creates an exception with the given message. */
    public StreamException(String message) {
        super(message);
    }

    /** Creates an exception with the given message and cause. */
    public StreamException(String message, Throwable cause) {
        super(message, cause);
    }
}

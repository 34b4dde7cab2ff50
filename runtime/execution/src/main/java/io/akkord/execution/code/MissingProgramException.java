package io.akkord.execution.code;

import io.akkord.api.AkkordException;

/** The code that was sent with a graph cannot be fetched now. The graph waits until it can. */
public final class MissingProgramException extends AkkordException {
    private static final long serialVersionUID = 1L;

    MissingProgramException(String message, Throwable cause) {
        super(message, cause);
    }
}

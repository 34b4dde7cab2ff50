package io.akkord.execution.instance;

import io.akkord.api.AkkordException;
import org.jspecify.annotations.Nullable;

/** An instance that an operation refers to cannot be used at present. On a worker the task waits, and no try is counted. */
public final class InstanceUnavailableException extends AkkordException {
    private static final long serialVersionUID = 1L;

    public InstanceUnavailableException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}

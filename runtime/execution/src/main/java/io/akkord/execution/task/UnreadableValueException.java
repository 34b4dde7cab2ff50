package io.akkord.execution.task;

import io.akkord.api.AkkordException;

/** A signal or a result of another graph cannot be read from the checkpoint store. A worker tries again later and counts no try. */
public final class UnreadableValueException extends AkkordException {
    private static final long serialVersionUID = 1L;

    public UnreadableValueException(String message) {
        super(message);
    }
}

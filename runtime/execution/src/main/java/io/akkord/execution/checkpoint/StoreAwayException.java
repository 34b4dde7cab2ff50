package io.akkord.execution.checkpoint;

import org.jspecify.annotations.Nullable;

/** The checkpoint store does not answer, refuses a request or is not mounted. This says nothing about its contents. */
public final class StoreAwayException extends CheckpointException {
    private static final long serialVersionUID = 1L;

    public StoreAwayException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    StoreAwayException(StoreLocation place, @Nullable String reason, @Nullable Throwable cause) {
        this("the checkpoint store " + place + " cannot be used now: " + reason, cause);
    }
}

package io.akkord.execution.checkpoint;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** The checkpoint store does not answer, refuses a request or is not mounted. This says nothing about its contents. */
public final class StoreAwayException extends CheckpointException {
    private static final long serialVersionUID = 1L;

    private final boolean isOfDatabase;

    public StoreAwayException(String message, @Nullable Throwable cause) {
        super(message, cause);
        this.isOfDatabase = false;
    }

    StoreAwayException(IOException ofDatabase) {
        super("the database of the checkpoint store cannot be used now: " + ofDatabase.getMessage(), ofDatabase);
        this.isOfDatabase = true;
    }

    StoreAwayException(StoreLocation place, @Nullable String reason, @Nullable Throwable cause) {
        this("the checkpoint store " + place + " cannot be used now: " + reason, cause);
    }

    public boolean isOfDatabase() {
        return isOfDatabase;
    }
}

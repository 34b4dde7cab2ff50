package io.akkord.persistence.checkpoint;

/** A bucket does not answer, or refuses. This says nothing of what is in it: a result does not count as missing for that. */
public final class BucketAwayException extends CheckpointException {
    private static final long serialVersionUID = 1L;

    BucketAwayException(String message, Throwable cause) {
        super(message, cause);
    }
}

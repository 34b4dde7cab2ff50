package io.akkord.api;

/**
 * Indicates that an operation or a value cannot be serialized for a worker. The message reports the path of the
 * offending field and the remedy.
 */
public final class OperationRefusedException extends AkkordException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with the given message. */
    public OperationRefusedException(String message) {
        super(message);
    }
}

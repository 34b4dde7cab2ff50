package io.akkord.api;

/** Indicates that a graph was cancelled. The message contains the reason for the cancellation. */
public final class GraphCancelledException extends AkkordException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with the given message. */
    public GraphCancelledException(String message) {
        super(message);
    }
}

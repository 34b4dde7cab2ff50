package io.akkord.api;

/**
 * Indicates that a graph, or a request to a graph, was rejected. Typical causes are a cycle, a duplicate key, a missing
 * input, or a name that belongs to different tasks.
 */
public final class GraphRejectedException extends AkkordException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with the given message. */
    public GraphRejectedException(String message) {
        super(message);
    }
}

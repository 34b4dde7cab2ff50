package io.akkord.api;

/** Indicates that the requested graph or result does not exist or is no longer retained. */
public final class GraphNotFoundException extends AkkordException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with the given message. */
    public GraphNotFoundException(String message) {
        super(message);
    }
}

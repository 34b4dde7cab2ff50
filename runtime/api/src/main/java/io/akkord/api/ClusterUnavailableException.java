package io.akkord.api;

/**
 * Indicates that the cluster did not respond in time. Submitted graphs are not affected, and you can attach to them
 * again later.
 */
public class ClusterUnavailableException extends AkkordException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with the given message. */
    public ClusterUnavailableException(String message) {
        super(message);
    }
}

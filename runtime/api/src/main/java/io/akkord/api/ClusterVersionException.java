package io.akkord.api;

/**
 * Indicates that the cluster runs an incompatible version of Akkord. The message reports both versions and the remedy.
 */
public final class ClusterVersionException extends ClusterUnavailableException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with the given message. */
    public ClusterVersionException(String message) {
        super(message);
    }
}

package io.akkord.cluster.node;

import io.akkord.api.AkkordException;
import org.jspecify.annotations.Nullable;

/**
 * Signals that a node cannot start or continue on this machine, for example because a port is in use or a directory is
 * locked. The message suggests a remedy.
 */
public final class NodeStartException extends AkkordException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with a message and a cause, which may be null. */
    public NodeStartException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}

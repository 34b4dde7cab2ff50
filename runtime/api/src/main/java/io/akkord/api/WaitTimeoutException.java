package io.akkord.api;

import java.time.Duration;

/**
 * Indicates that a timeout expired before a result was available. The message states whether the work is still running.
 */
public final class WaitTimeoutException extends AkkordException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with the given message. */
    public WaitTimeoutException(String message) {
        super(message);
    }

    /** Creates the exception for a timeout of {@link Session#compute(Task, Duration)}. */
    static WaitTimeoutException ofCall(GraphId graph, Duration limit) {
        return new WaitTimeoutException("graph " + graph + " had no result within " + limit
                + " and is cancelled; increase the timeout, or use submit so that the graph continues"
                + " without its caller");
    }

    /** Creates the exception for a timeout of a future whose task keeps running. */
    static WaitTimeoutException ofTask(String key, Duration limit) {
        return new WaitTimeoutException(
                "task " + key + " was not done within " + limit + " and keeps running; wait again, or cancel it");
    }
}

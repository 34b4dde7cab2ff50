package io.akkord.api;

import java.time.Duration;

/** A result was not there within the time that its caller gave. The message says whether the work goes on. */
public final class WaitTimeoutException extends AkkordException {
    private static final long serialVersionUID = 1L;

    public WaitTimeoutException(String message) {
        super(message);
    }

    /** For runtimes: that of {@link Session#compute(Task, Duration)}. */
    public static WaitTimeoutException ofCall(GraphId graph, Duration limit) {
        return new WaitTimeoutException("graph " + graph + " had no result within " + limit
                + " and is cancelled; give it more time, or submit it, so that it goes on without its caller");
    }

    /** For runtimes: of a future, whose task goes on. */
    public static WaitTimeoutException ofTask(String key, Duration limit) {
        return new WaitTimeoutException(
                "task " + key + " was not done within " + limit + " and goes on; wait again, or cancel it");
    }
}

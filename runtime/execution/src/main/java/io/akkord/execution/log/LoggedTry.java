package io.akkord.execution.log;

import io.akkord.api.internal.Redaction;
import io.akkord.api.internal.RescheduleException;
import io.akkord.core.worker.state.TaskRow;
import io.akkord.execution.call.Unwinding;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One try of a task in a log that has fields: what its code logs bears them, and what it throws is logged. */
public final class LoggedTry {
    private static final Logger log = LoggerFactory.getLogger(LoggedTry.class);

    /** The user's function with its arguments. */
    public interface Body {
        @Nullable
        Object run() throws Throwable;
    }

    private LoggedTry() {}

    /** Runs it in this thread. */
    public static @Nullable Object run(TaskRow task, Body body) throws Throwable {
        try (LogFields fields = LogFields.of(task.graphId(), task.task(), task.attempt() + task.tries)) {
            try {
                return body.run();
            } catch (Throwable thrown) {
                if (!(thrown instanceof Unwinding || thrown instanceof RescheduleException) && !task.isGone()) {
                    log.warn("the task threw an exception", Redaction.exception(thrown, Redaction::text));
                }
                throw thrown;
            }
        }
    }
}

package io.akkord.simulation.workflow;

import io.akkord.core.message.Failure;
import io.akkord.core.worker.state.BodyWait;
import org.jspecify.annotations.Nullable;

/**
 * How a stretch of a body ends. It has neither a wait nor a failure if the body returns.
 *
 * @param isRetriable whether the task's retry policy applies to the failure
 */
public record Ending(@Nullable BodyWait waits, @Nullable Failure failure, boolean isRetriable) {
    public static final Ending RETURNS = new Ending(null, null, false);

    public static Ending waiting(BodyWait wait) {
        return new Ending(wait, null, false);
    }

    public static Ending failing(Failure failure, boolean isRetriable) {
        return new Ending(null, failure, isRetriable);
    }
}

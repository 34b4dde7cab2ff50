package io.akkord.execution.inline;

import io.akkord.api.RetryPolicy;
import io.akkord.api.internal.RescheduleException;
import io.akkord.execution.result.ResultSnapshot;
import java.util.Objects;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Runs one body as a worker does: again if its policy says so. */
final class TaskRunner {

    /** A body with its arguments, of which each try gets its own. */
    interface Body {
        ResultSnapshot run() throws Throwable;
    }

    /**
     * How it ended.
     *
     * @param tries how often the body ran
     * @param thrown what it threw the last time; null if it returned
     */
    record Outcome(@Nullable ResultSnapshot value, int tries, @Nullable Throwable thrown) {}

    private TaskRunner() {}

    static Outcome run(Body body, RetryPolicy policy, BooleanSupplier givenUp, InlineClock clock) {
        Throwable thrown = null;
        for (int tries = 1; tries <= policy.maxTries(); tries++) {
            try {
                if (givenUp.getAsBoolean()) {
                    throw new TimeoutException("the call timed out");
                }
                if (tries > 1) {
                    clock.sleep(policy.backoffAfter(tries - 1));
                }
                return new Outcome(body.run(), tries, null);
            } catch (RescheduleException later) {
                return new Outcome(null, tries, later);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return new Outcome(null, tries, e);
            } catch (Throwable e) {
                if (givenUp.getAsBoolean() || !policy.covers(e.getClass())) {
                    return new Outcome(null, tries, e);
                }
                thrown = e;
            }
        }
        return new Outcome(null, policy.maxTries(), Objects.requireNonNull(thrown));
    }
}

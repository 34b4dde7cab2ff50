package io.akkord.execution.coordination;

import io.akkord.core.time.Timers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/** Provides a {@link CoordinationClient} with its lock, its background actions and its ways to wait. */
public interface ClientScheduler {
    /** Runs an action under the reentrant lock that guards the client. The action must not wait. */
    void locked(Runnable action);

    /** Like {@link #locked}, for an action with a result. */
    default <T> T get(Supplier<T> action) {
        List<T> result = new ArrayList<>(1);
        locked(() -> result.add(action.get()));
        return result.getFirst();
    }

    /** Runs an action in the background. Such actions run one at a time. */
    void execute(Runnable action);

    Timers.Timer after(Duration delay, Runnable action);

    /** Waits for something that needs only the arbiter's reply or the client's heartbeats. */
    default void awaitArbiter(CompletableFuture<?> done) throws InterruptedException {
        awaitOthers(done, Long.MAX_VALUE);
    }

    /** Waits a limited time for something that another thread or task has to do, such as releasing a lock. */
    default void awaitOthers(CompletableFuture<?> done, long nanos) throws InterruptedException {
        try {
            done.get(nanos, TimeUnit.NANOSECONDS);
        } catch (ExecutionException | TimeoutException e) {
            // The caller checks what it has waited for.
        }
    }
}

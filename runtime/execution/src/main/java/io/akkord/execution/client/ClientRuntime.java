package io.akkord.execution.client;

import io.akkord.api.Results;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/** The clock, the threads and the random numbers of a client. An inline session replaces all three. */
public interface ClientRuntime {

    /** Reads the monotonic clock. */
    long nanos();

    default boolean isOver(Duration time, long sinceNanos) {
        return nanos() - sinceNanos >= TimeUnit.NANOSECONDS.convert(time);
    }

    /** Runs short actions after a delay. */
    Executor after(Duration delay);

    /** Draws a number that no other client draws. */
    long unique();

    /** Runs what users have attached to their futures, which may block. */
    Executor callbacks();

    /** Calls a user's listener, in the order of these calls. */
    default void notifyListener(Runnable listener) {
        listener.run();
    }

    /** Called before a request returns to the user. An inline session then runs the work that the request has caused. */
    default void settle() {}

    /** Called before a thread blocks on a future, and returns how long it may still do so. */
    default Duration beforeBlocking(CompletableFuture<?> future, Duration limit) throws InterruptedException {
        return limit;
    }

    /** Waits like {@link Results#await}. */
    <T> T await(CompletionStage<T> stage);

    /** Waits for a limited time, and returns whether the stage was done in time. If not, the action has run. */
    boolean await(CompletionStage<?> stage, Duration limit, Runnable onTimeout);
}

package io.akkord.api;

import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Provides a cluster-wide, non-reentrant lock that is granted in request order. A holder loses the lock, possibly
 * without noticing, if its process is unreachable for {@code akkord.coordinator.lock-lease}. Use the holder's
 * {@link Fence} to reject writes from such a former holder.
 *
 * <pre>{@code
 * Coordination shared = akkord.coordination();
 * shared.lock("report").run(Duration.ofMinutes(1),
 *     fence -> shared.variable("state", String.class).under(fence).set("written"));
 * }</pre>
 */
public interface FencedLock {

    /**
     * Acquires the lock, runs the action in the calling thread, and releases the lock.
     *
     * @param wait the maximum time to wait, or zero to acquire the lock only if it is free
     * @return the result of the action
     * @throws WaitTimeoutException if the lock was not acquired in time, in which case the action has not run
     * @throws LockLostException if the lock was lost before the action started or returned
     */
    <T> T call(Duration wait, Function<Fence, T> action);

    /** Runs an action that has no result while holding the lock, with the same rules as {@link #call}. */
    default void run(Duration wait, Consumer<Fence> action) {
        call(wait, fence -> {
            action.accept(fence);
            return fence;
        });
    }
}

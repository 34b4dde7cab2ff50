package io.akkord.api;

import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A lock of the whole cluster, given in the order in which it is asked for, and not reentrant. A holder whose process is not heard of for
 * {@code akkord.coordinator.lock-lease} loses it, perhaps without knowing: its {@link Fence} is what keeps it from writing on.
 */
public interface FencedLock {

    /**
     * Waits for the lock, runs the action in this thread, and gives the lock back.
     *
     * @param wait zero to take it only if it is free
     * @throws WaitTimeoutException if it was not to be had in that time; the action has not run
     * @throws LockLostException if the lock was lost before the action began or returned
     */
    <T> T call(Duration wait, Function<Fence, T> action);

    /** As {@link #call}, for an action without a value. */
    default void run(Duration wait, Consumer<Fence> action) {
        call(wait, fence -> {
            action.accept(fence);
            return fence;
        });
    }
}

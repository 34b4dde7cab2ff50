package io.akkord.api;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Provides a named, cluster-wide FIFO queue of small values. Each item is delivered to one consumer at a time.
 *
 * @see Coordination
 */
public interface SharedQueue<T> {

    /** Appends a non-null value to the queue without waiting for a consumer. */
    void put(T value);

    /**
     * Passes the first item to a handler, and removes it once the handler has returned. If the handler throws or this
     * process dies first, the item moves to the end of the queue, so it is handled at least once.
     *
     * @return false if no item arrives before the timeout
     */
    boolean consume(Duration wait, Consumer<? super T> handler);

    /**
     * Removes and returns the first item, or returns empty if no item arrives before the timeout. The queue then
     * has no copy of it, so use {@link #consume} for work that must survive a crash.
     *
     * <p>An interrupt does not lose an item: an item that was already removed is returned, and the thread's interrupt
     * flag stays set. If the item cannot be read as a {@code T}, it moves to the end of the queue and this method
     * throws.
     */
    Optional<T> poll(Duration wait);

    /** Returns the number of items in the queue. */
    int size();
}

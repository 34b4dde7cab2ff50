package io.akkord.api;

import java.time.Duration;
import java.util.Optional;

/**
 * Provides a named, cluster-wide FIFO queue of small values. Each item is delivered to one consumer and is lost if that
 * consumer crashes. Use tasks instead for work that must not be lost.
 *
 * @see Coordination
 */
public interface SharedQueue<T> {

    /** Appends a non-null value to the queue without waiting for a consumer. */
    void put(T value);

    /**
     * Removes and returns the first item, or returns empty if no item arrives before the timeout.
     *
     * <p>An interrupt does not lose an item: an item that was already removed is returned, and the thread's interrupt
     * flag stays set. If the item cannot be read as a {@code T}, it moves to the end of the queue and this method
     * throws.
     */
    Optional<T> poll(Duration wait);

    /** Returns the number of items in the queue. */
    int size();
}

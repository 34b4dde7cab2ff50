package io.akkord.api;

import java.time.Duration;
import java.util.Optional;

/**
 * Small values under a name, first in, first out; see {@link Coordination}. Each is given to one taker, and is gone then, also if that one
 * dies: work that must not be lost is better a task.
 */
public interface SharedQueue<T> {

    /** Adds a value without waiting for a taker. */
    void put(T value);

    /**
     * Takes the first value, as soon as there is one; empty if there is none by then. An interrupt loses none: what was taken meanwhile is
     * returned, and the thread stays interrupted. A value that cannot be read as a {@code T} goes to the end of the queue, and this throws.
     */
    Optional<T> poll(Duration wait);

    int size();
}

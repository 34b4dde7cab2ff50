package io.akkord.api;

import java.time.Duration;

/**
 * Provides a named, cluster-wide flag that any number of programs and tasks can wait for. The flag stays set until it
 * is cleared.
 *
 * @see Coordination
 */
public interface SharedEvent {

    /** Sets the event and wakes all callers that are waiting for it. */
    void set();

    /** Clears the event, so that later calls of {@link #await} block again. */
    void clear();

    /** Blocks until the event is set or the timeout expires, and returns whether the event was set. */
    boolean await(Duration wait);

    /** Returns whether the event is currently set. */
    default boolean isSet() {
        return await(Duration.ZERO);
    }
}

package io.akkord.api;

import java.time.Duration;

/** A flag under a name that many may wait for; see {@link Coordination}. It stays set until it is cleared. */
public interface SharedEvent {

    void set();

    void clear();

    /** Waits until it is set; whether it was within that time. */
    boolean await(Duration wait);

    default boolean isSet() {
        return await(Duration.ZERO);
    }
}

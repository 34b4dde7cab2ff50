package io.akkord.stream.process;

import java.util.Optional;

/**
 * Stores a single value for the current key of a process function.
 *
 * @param <V> the type of the value
 */
public interface ValueState<V> {

    /** Returns a copy of the stored value, or an empty {@code Optional} if no value is stored. */
    Optional<V> get();

    /** Stores a copy of a non-null value, replacing the previous value. */
    void set(V value);

    /** Removes the value for the current key. */
    void clear();
}

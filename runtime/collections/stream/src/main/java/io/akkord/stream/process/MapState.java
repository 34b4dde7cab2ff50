package io.akkord.stream.process;

import java.util.Map;
import java.util.Optional;

/**
 * Stores a map for the current key of a process function. Each entry is stored separately, so the map can be larger
 * than memory.
 *
 * @param <M> the type of the map's keys
 * @param <V> the type of the map's values
 */
public interface MapState<M, V> {

    /** Returns a copy of the value for a map key, or an empty {@code Optional} if the entry does not exist. */
    Optional<V> get(M key);

    /** Returns whether the map has an entry for the given map key. */
    boolean contains(M key);

    /** Stores a copy of a non-null value, replacing any existing value for the map key. */
    void put(M key, V value);

    /** Removes the entry for a map key, if the entry exists. */
    void remove(M key);

    /** Reads all entries into memory. The iteration order is deterministic, but is not sorted by key. */
    Map<M, V> toMap();

    /** Removes all entries. Their keys must fit into memory. */
    void clear();
}

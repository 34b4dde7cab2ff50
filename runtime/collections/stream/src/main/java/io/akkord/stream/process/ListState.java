package io.akkord.stream.process;

import java.util.List;

/**
 * Stores a list for the current key of a process function.
 *
 * @param <V> the type of the elements
 */
public interface ListState<V> {

    /** Appends a non-null element without reading the existing elements. */
    void add(V value);

    /** Reads all elements into memory, in the order in which they were added. */
    List<V> get();

    /** Removes all elements for the current key. */
    void clear();
}

package io.akkord.bag.value;

import java.util.Collection;

/**
 * Holds the records of two bags that share a key. Either side may be empty, and a large side is read from disk.
 *
 * @param key the shared key
 * @param left the records of the bag on which {@code cogroup} was called
 * @param right the records of the other bag
 */
public record CoGroup<K, A, B>(K key, Collection<A> left, Collection<B> right) {}

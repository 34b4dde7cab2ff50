package io.akkord.persistence.store;

/**
 * The record of a name whose graph was pruned, as a journal stores it.
 *
 * @param key the {@linkplain io.akkord.api.GraphId#key key} of the graph
 * @param endedMillis when the graph ended, by which the record expires
 */
public record StoredName(String key, long endedMillis, byte[] record) {}

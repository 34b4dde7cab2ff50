package io.akkord.core.quota;

/**
 * What one graph takes, as its supervisor says.
 *
 * @param storedBytes of its results in the journal and the checkpoint store
 */
public record Usage(String graph, String owner, long storedBytes, boolean ended) {}

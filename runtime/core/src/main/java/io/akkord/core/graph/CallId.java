package io.akkord.core.graph;

/**
 * Names what a body has asked its own graph to compute. It is the same in every try that asks for the same, on whatever worker.
 *
 * @param task whose body asks
 * @param high with {@code low}, a hash of the tasks that it asks for
 * @param nth how often it has asked for the same before, in this try
 */
public record CallId(int task, long high, long low, int nth) {}

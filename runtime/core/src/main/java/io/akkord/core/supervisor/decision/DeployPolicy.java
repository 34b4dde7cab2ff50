package io.akkord.core.supervisor.decision;

import io.akkord.core.graph.ValueComparison;

/**
 * How a graph meets code that is newer than it.
 *
 * @param acceptsChangedCode whether changed operations are accepted without an operator
 * @param values compares what is submitted again with what is stored
 */
public record DeployPolicy(boolean acceptsChangedCode, ValueComparison values) {
    public static final DeployPolicy STRICT = new DeployPolicy(false, ValueComparison.BY_BYTES);
}

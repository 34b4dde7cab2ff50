package io.akkord.core.supervisor;

import io.akkord.core.graph.ValueComparison;

/**
 * How a graph meets code that is newer than it.
 *
 * @param acceptsChangedCode whether changed operations are accepted without an operator
 * @param values compares what is submitted again with what is stored
 * @param isCodeFinal whether no other code can ever come, as in an inline session, so that a task fails instead of waiting for it
 */
public record DeployPolicy(boolean acceptsChangedCode, ValueComparison values, boolean isCodeFinal) {
    public static final DeployPolicy STRICT = new DeployPolicy(false, ValueComparison.BY_BYTES);

    public DeployPolicy(boolean acceptsChangedCode, ValueComparison values) {
        this(acceptsChangedCode, values, false);
    }
}

package io.akkord.execution.call;

import io.akkord.core.graph.CallId;

/**
 * What a body asks of its graph.
 *
 * @param tasks an encoded segment with one output, possibly behind a {@link io.akkord.core.graph.growth.CallHeader}
 */
public record Call(CallId id, byte[] tasks) {}

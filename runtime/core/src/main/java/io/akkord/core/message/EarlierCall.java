package io.akkord.core.message;

import io.akkord.core.graph.CallId;

/**
 * A call that an earlier try of a task has made.
 *
 * @param tasks its encoded segment
 * @param sameAs the shapes of the calls that an operator has declared to be this one
 */
public record EarlierCall(CallId id, byte[] tasks, long[] sameAs) {}

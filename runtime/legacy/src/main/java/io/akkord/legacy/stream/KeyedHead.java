package io.akkord.legacy.stream;

import io.akkord.stream.internal.plan.Head;
import java.util.List;

/** A keyed operator of a stream of release 0.2. */
public record KeyedHead(List<Head.Input> inputs, Operator operator) implements Head {}

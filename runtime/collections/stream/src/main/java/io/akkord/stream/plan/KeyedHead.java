package io.akkord.stream.plan;

import io.akkord.stream.keyed.Operator;
import java.util.List;

/** A keyed operator of a stream of cluster version 2. */
public record KeyedHead(List<Head.Input> inputs, Operator operator) implements Head {}

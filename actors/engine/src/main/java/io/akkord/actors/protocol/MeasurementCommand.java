package io.akkord.actors.protocol;

/** What the actor is told that measures its node, and on a coordinator keeps what all have measured. */
public sealed interface MeasurementCommand {

    /** To each coordinator, at most once. */
    record Keep(String lines) implements MeasurementCommand {}

    /** Messages that stay on the node. */
    non-sealed interface Local extends MeasurementCommand {}
}

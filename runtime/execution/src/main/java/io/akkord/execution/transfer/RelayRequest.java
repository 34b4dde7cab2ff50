package io.akkord.execution.transfer;

import org.jspecify.annotations.Nullable;

/** A worker's request for a whole result, which the holder may redirect to a relay. */
public record RelayRequest(String graph, int task, Relay receiver) {

    /**
     * How the result arrived.
     *
     * @param relay null if the holder sent it
     * @param isOffered whether the holder will redirect other workers to the receiver
     */
    public record Delivery(@Nullable Relay relay, long size, boolean isOffered) {}
}

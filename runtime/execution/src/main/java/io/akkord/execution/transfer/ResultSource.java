package io.akkord.execution.transfer;

import io.akkord.execution.value.encoded.EncodedValue;
import java.util.List;
import java.util.Optional;

/** Where a server takes results from. Called by several threads. */
@FunctionalInterface
public interface ResultSource {

    /** The encoded result; empty if it is not held here. */
    Optional<EncodedValue> find(String graph, int task);

    /** These parts of the result, each encoded; empty if it is not held here. */
    default Optional<List<EncodedValue>> findParts(String graph, int task, int[] parts) {
        return Optional.empty();
    }
}

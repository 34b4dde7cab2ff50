package io.akkord.execution.value;

import io.akkord.api.Operation;

/** Encodes the functions that values contain in a {@link io.akkord.api.Portable}. */
@FunctionalInterface
public interface FunctionNames {

    /** @throws io.akkord.api.OperationRefusedException if the function cannot be sent, or if it is pure and calls a step */
    byte[] of(Operation function, boolean impure);
}

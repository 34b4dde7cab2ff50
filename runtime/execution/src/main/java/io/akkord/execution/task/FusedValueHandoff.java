package io.akkord.execution.task;

import io.akkord.api.OperationRefusedException;
import io.akkord.execution.value.ValueCodec;
import io.akkord.execution.value.type.UndecodableException;
import org.jspecify.annotations.Nullable;

/** Hands what one function returned to the next one in the same task, as if it had come from another task. */
final class FusedValueHandoff {

    private FusedValueHandoff() {}

    /** The result of a function to pass on; the very object that it was given is its own, and handed over. */
    @SuppressWarnings("ReferenceEquality")
    static @Nullable Object on(ValueCodec codec, @Nullable Object[] given, @Nullable Object result) {
        for (Object argument : given) {
            if (argument == result) {
                return result;
            }
        }
        return copy(codec, result);
    }

    /** A copy, but of what cannot travel, such as a stream: that is for the next function only, and is handed over. */
    static @Nullable Object copy(ValueCodec codec, @Nullable Object value) {
        try {
            return codec.copy(value);
        } catch (OperationRefusedException | UndecodableException cannotTravel) {
            return value;
        }
    }
}

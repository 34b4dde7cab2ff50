package io.akkord.execution.task;

import io.akkord.api.AkkordException;
import io.akkord.api.GraphCancelledException;
import io.akkord.api.GraphRejectedException;
import io.akkord.api.TaskCancelledException;
import io.akkord.api.TaskFailedException;
import io.akkord.core.message.CallFailure;
import io.akkord.execution.value.ValueCodec;

/** Turns the failure of a call into the exception that its body sees. */
public final class CallFailures {

    private CallFailures() {}

    public static AkkordException exception(CallFailure failure, ValueCodec codec) {
        if (failure.equals(CallFailure.INTERRUPTED)) {
            return new GraphCancelledException(failure.cause().message());
        }
        if (failure.equals(CallFailure.CANCELLED)) {
            return new TaskCancelledException(failure.cause().message());
        }
        return failure.key().isEmpty()
                ? new GraphRejectedException(failure.cause().message())
                : new TaskFailedException(
                        failure.key(),
                        failure.node(),
                        failure.attempt(),
                        failure.inputs(),
                        Failures.toThrowable(failure.cause(), codec));
    }
}

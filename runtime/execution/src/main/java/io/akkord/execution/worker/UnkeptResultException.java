package io.akkord.execution.worker;

import io.akkord.core.message.Failure;
import io.akkord.execution.task.Failures;
import io.akkord.execution.value.ValueCodec;
import java.util.Objects;

/** An effect has returned, but its result cannot be encoded or stored. The effect has happened, so no handler may see this. */
final class UnkeptResultException extends Exception {

    private static final long serialVersionUID = 1L;

    UnkeptResultException(RuntimeException cause) {
        super(cause);
    }

    /** Keeps the type of the cause, which released programs may test. */
    Failure failure(ValueCodec codec) {
        Failure cause = Failures.of(Objects.requireNonNull(getCause()), codec);
        return new Failure(
                        cause.type(),
                        "the effect has happened, but its result cannot be kept: " + cause.message(),
                        cause.stack(),
                        cause.causes())
                .with(Failure.Note.RETURNED, "");
    }
}

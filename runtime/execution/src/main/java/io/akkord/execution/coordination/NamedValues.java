package io.akkord.execution.coordination;

import io.akkord.api.AkkordException;
import io.akkord.api.ClusterUnavailableException;
import io.akkord.core.coordination.Answer;
import io.akkord.core.coordination.Ask;
import io.akkord.core.coordination.StoredValues;
import io.akkord.execution.value.ValueCodec;
import java.lang.invoke.MethodType;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;

/**
 * Makes asks of values, and values or exceptions of answers.
 *
 * @param name with its kind before it
 */
record NamedValues<T>(CoordinationClient client, ValueCodec codec, String name, Class<T> type) {

    Ask ask(Ask.Kind kind) {
        return Ask.of(kind, name);
    }

    Ask ask(Ask.Kind kind, T value) {
        byte[] bytes = codec.encode(Objects.requireNonNull(value, () -> "the value for " + name + " is null"), name);
        if (bytes.length > Ask.MOST_BYTES) {
            throw new IllegalArgumentException(
                    "the value for " + name + " has " + bytes.length + " bytes, but the limit is " + Ask.MOST_BYTES
                            + "; make it the result of a task, and share its name");
        }
        return ask(kind).with(bytes);
    }

    Answer answer(Ask ask, Duration wait) {
        Answer answer = Objects.requireNonNull(client.answered(ask, wait).answer());
        return switch (answer.outcome()) {
            case DONE, DENIED, FENCED -> answer;
            case FULL ->
                throw new AkkordException("there is no room for " + name
                        + ": all variables, events and queues together hold at most " + StoredValues.MOST_VALUES
                        + " values and " + StoredValues.MOST_MEBIBYTES + " MiB; clear or take some");
            case UNKNOWN ->
                throw new ClusterUnavailableException(
                        name + " may or may not have been changed: this process was out of contact for"
                                + " akkord.coordinator.lock-lease; check the value before you try again");
        };
    }

    @SuppressWarnings("unchecked") // checked, a primitive type by its box
    Optional<T> decode(Answer answer) {
        Object value = answer.value().length == 0 ? null : codec.decode(answer.value());
        if (value != null && !MethodType.methodType(type).wrap().returnType().isInstance(value)) {
            throw new AkkordException(name + " returned " + value + ", which is a "
                    + value.getClass().getTypeName() + ", not a " + type.getTypeName()
                    + "; ask with that type, or use another name");
        }
        return Optional.ofNullable((T) value);
    }
}

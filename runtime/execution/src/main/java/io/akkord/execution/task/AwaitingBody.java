package io.akkord.execution.task;

import io.akkord.api.AkkordException;
import io.akkord.api.internal.Awaited;
import io.akkord.core.await.Arrival;
import io.akkord.core.await.Given;
import io.akkord.core.await.WaitRules;
import io.akkord.core.graph.AwaitedCodec;
import io.akkord.core.graph.LiteralBlock;
import io.akkord.execution.value.ValueCodec;
import io.akkord.execution.value.type.Supertypes;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * A task whose wait is over: its result is what has arrived, if that has the type which the program expects.
 *
 * @param stored reads a value of the graph from the checkpoint store
 */
record AwaitingBody(ValueCodec codec, IntFunction<Optional<byte[]>> stored) implements TaskBody {

    @Override
    public @Nullable Object run(byte[] literals, @Nullable Object[] inputs) {
        Awaited awaited = AwaitedCodec.decode(literals);
        List<LiteralBlock.Entry> entries = LiteralBlock.decode(literals);
        Arrival arrival = Arrival.in(entries)
                .orElseThrow(
                        () -> new AkkordException("the task waited " + WaitRules.describe(awaited, Optional.empty())
                                + ", and cannot run outside of its graph; mark it checkpointed(), and"
                                + " run the task that reads it"));
        if (awaited instanceof Awaited.Result result) {
            return value(arrival.given(), result.type(), WaitRules.named(result));
        }
        if (awaited instanceof Awaited.Signal signal) {
            Object value = arrival.given().hasValue()
                    ? value(arrival.given(), signal.type(), "the signal \"" + signal.name() + "\"")
                    : null;
            return signal.limit().isPresent() ? Optional.ofNullable(value) : value;
        }
        if (inputs.length > 0) {
            return inputs[0];
        }
        boolean delaysLiteral = entries.size() > 2;
        return delaysLiteral ? codec.decode(entries.get(1).value()) : Instant.ofEpochMilli(arrival.dueMillis());
    }

    private @Nullable Object value(Given given, String type, String what) {
        Object value = codec.decode(given.stored() == 0 ? given.inline() : read(given, what));
        if (value != null && !WaitRules.fits(Supertypes.of(value), type)) {
            throw new ClassCastException(what + " is a " + value.getClass().getName() + ", not a " + type
                    + "; ask for the type that it has");
        }
        return value;
    }

    private byte[] read(Given given, String what) {
        return stored.apply(given.stored())
                .filter(encoded -> ValueCodec.digest(encoded).crc32c() == given.digest())
                .orElseThrow(() -> new UnreadableValueException(what + " cannot be read from the checkpoint store"));
    }

    @Override
    public boolean sharesInputs() {
        return true;
    }

    @Override
    public boolean sharesResult() {
        return true;
    }
}

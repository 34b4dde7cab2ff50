package io.akkord.execution.task;

import io.akkord.api.Parts;
import io.akkord.api.internal.reference.UnreadableClassError;
import io.akkord.execution.value.ValueCodec;
import io.akkord.execution.value.state.Aliases;
import io.akkord.execution.value.type.UndecodableException;
import java.util.Arrays;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A call of a stateful object, which is its first input; without one, its constructor. The next call reads what this one leaves, so a call that goes wrong still has
 * a result: the state as it was before, and the failure for an {@link AnswerBody} to throw.
 *
 * @param method resolved within the call, so that the object outlives a method that is missing or not allowed
 */
record MethodBody(Supplier<TaskBody> method, ValueCodec codec) implements TaskBody {

    @Override
    public @Nullable Object run(byte[] literals, @Nullable Object[] inputs) throws Throwable {
        if (inputs.length == 0) {
            return kept(method.get().run(literals, inputs));
        }
        Object before = inputs[0];
        Object state = codec.copy(before);
        inputs[0] = state;
        try {
            Object answer = method.get().run(literals, inputs);

            return Parts.of(Arrays.asList(kept(state), codec.copy(answer), null));
        } catch (InterruptedException | OutOfMemoryError | UnreadableClassError ofThisAttempt) {
            throw ofThisAttempt;
        } catch (Throwable thrown) {
            if (Thread.currentThread().isInterrupted() || UndecodableException.dependsOnCode(thrown)) {
                throw thrown;
            }
            return Parts.of(Arrays.asList(before, null, AnswerBody.asValue(Failures.of(thrown, codec))));
        }
    }

    /** A copy is proof that the next call can read it, and nobody else has it. */
    private @Nullable Object kept(@Nullable Object state) {
        Object copy = codec.copy(state);
        Aliases.refuse(state);
        return copy;
    }

    @Override
    public boolean sharesInputs() {
        return false;
    }

    @Override
    public boolean sharesResult() {
        return true;
    }
}

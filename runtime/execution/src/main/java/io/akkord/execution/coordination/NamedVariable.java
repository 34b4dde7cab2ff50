package io.akkord.execution.coordination;

import io.akkord.api.Fence;
import io.akkord.api.LockLostException;
import io.akkord.api.SharedVariable;
import io.akkord.api.WaitTimeoutException;
import io.akkord.core.coordination.Answer;
import io.akkord.core.coordination.Ask;
import io.akkord.core.message.DurationText;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A variable. The arbiter knows no classes and compares bytes, so values are compared here, and what was read is swapped. */
record NamedVariable<T>(NamedValues<T> values, @Nullable Fence fence) implements SharedVariable<T> {

    @Override
    public Optional<T> get() {
        return values.decode(read());
    }

    @Override
    public T await(Duration wait) {
        return values.decode(answer(values.ask(Ask.Kind.AWAIT), wait))
                .orElseThrow(() -> new WaitTimeoutException(
                        values.name() + " had no value within " + DurationText.of(wait) + "; set it, or wait longer"));
    }

    @Override
    public void set(T value) {
        answer(values.ask(Ask.Kind.WRITE, value), Duration.ZERO);
    }

    @Override
    public void clear() {
        answer(values.ask(Ask.Kind.WRITE), Duration.ZERO);
    }

    @Override
    public boolean compareAndSet(@Nullable T expected, T value) {
        Answer found = swap(
                expected == null
                        ? new byte[0]
                        : values.ask(Ask.Kind.SWAP, expected).value(),
                value);
        while (!found.done()
                && Objects.deepEquals(expected, values.decode(found).orElse(null))) {
            found = swap(found.value(), value);
        }
        return found.done();
    }

    @Override
    public T update(T initial, UnaryOperator<T> change) {
        Answer found = read();
        T next;
        do {
            next = change.apply(values.decode(found).orElse(initial));
            found = swap(found.value(), next);
        } while (!found.done());
        return next;
    }

    @Override
    public SharedVariable<T> under(Fence holding) {
        return new NamedVariable<>(values, Objects.requireNonNull(holding, "the fence is null"));
    }

    private Answer read() {
        return answer(values.ask(Ask.Kind.READ), Duration.ZERO);
    }

    private Answer swap(byte[] expected, T value) {
        return answer(values.ask(Ask.Kind.SWAP, value).expecting(expected), Duration.ZERO);
    }

    private Answer answer(Ask ask, Duration wait) {
        if (fence == null) {
            return values.answer(ask, wait);
        }
        Answer answer = values.answer(ask.under(fence.token()), wait);
        if (answer.outcome() == Answer.Outcome.FENCED) {
            throw new LockLostException(fence);
        }
        return answer;
    }
}

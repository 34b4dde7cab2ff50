package io.akkord.execution.task;

import io.akkord.api.WaitTimeoutException;
import io.akkord.api.internal.bytes.PackedReader;
import io.akkord.core.graph.LiteralBlock;
import io.akkord.core.message.FailureCodec;
import io.akkord.execution.value.ValueCodec;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The bodies of tasks whose {@linkplain io.akkord.core.graph.growth.Decided choice} has been made. */
final class ChoiceBodies {

    /** The result is the chosen input. The task has a literal if that is the timer of a {@code within}. */
    record First() implements TaskBody {
        @Override
        public @Nullable Object run(byte[] literals, @Nullable Object[] inputs) {
            if (literals.length > 0) {
                throw new WaitTimeoutException(
                        "the time limit of within(...) expired at " + inputs[0] + ", and its tasks are cancelled");
            }
            return inputs[0];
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

    /**
     * If the task has its input, that stands for its result. Otherwise it returns the tasks of its handler, which is called with the
     * failure in its literal, or without an argument if it is a clean-up.
     */
    record Handling(Supplier<GrowingBody> handler, ValueCodec codec) implements TaskBody {
        @Override
        public byte[] run(byte[] literals, @Nullable Object[] inputs) throws Throwable {
            if (inputs.length > 0) {
                return GrowingBody.inputAsResult(codec);
            }
            Object[] thrown = LiteralBlock.decode(literals).stream()
                    .map(literal -> failure(literal, codec))
                    .toArray();
            return handler.get().runWith(thrown);
        }

        @Override
        public boolean sharesInputs() {
            return true;
        }

        @Override
        public boolean sharesResult() {
            return true;
        }

        @Override
        public boolean grows() {
            return true;
        }
    }

    /** The result is that of an earlier task. If that has failed, the literal is its failure. */
    record Reuse(ValueCodec codec) implements TaskBody {

        @Override
        public @Nullable Object run(byte[] literals, @Nullable Object[] inputs) throws Throwable {
            if (inputs.length == 0) {
                throw failure(LiteralBlock.decode(literals).getFirst(), codec);
            }
            return inputs[0];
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

    private static Throwable failure(LiteralBlock.Entry literal, ValueCodec codec) {
        return Failures.toThrowable(FailureCodec.read(new PackedReader(literal.value())), codec);
    }

    private ChoiceBodies() {}
}

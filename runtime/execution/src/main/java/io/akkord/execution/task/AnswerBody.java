package io.akkord.execution.task;

import io.akkord.core.message.Failure;
import io.akkord.execution.value.ValueCodec;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Returns or throws as a method of a stateful object did. Its inputs are the answer and the failure that a {@link MethodBody} gave. */
record AnswerBody(ValueCodec codec) implements TaskBody {

    @Override
    public @Nullable Object run(byte[] literals, @Nullable Object[] inputs) throws Throwable {
        if (inputs[1] instanceof List<?> thrown) {
            throw Failures.toThrowable(asFailure(thrown), codec);
        }
        return inputs[0];
    }

    /** As lists and texts, which every allow-list lets in. Journals hold this. */
    static List<?> asValue(Failure failure) {
        return List.of(
                failure.type(),
                failure.message(),
                failure.stack(),
                failure.causes().stream().map(AnswerBody::asValue).toList());
    }

    private static Failure asFailure(Object value) {
        List<?> fields = (List<?>) value;
        List<?> stack = (List<?>) fields.get(2);
        List<?> causes = (List<?>) fields.get(3);
        return new Failure(
                (String) fields.get(0),
                (String) fields.get(1),
                stack.stream().map(String.class::cast).toList(),
                causes.stream().map(AnswerBody::asFailure).toList());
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

package io.akkord.execution.task;

import io.akkord.api.GraphOptions;
import io.akkord.api.GraphRejectedException;
import io.akkord.api.Task;
import io.akkord.core.graph.SegmentCodec;
import io.akkord.core.graph.compiler.GraphCompiler;
import io.akkord.core.graph.growth.Growth;
import io.akkord.execution.operation.OperationEncoder;
import io.akkord.execution.value.ValueCodec;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A function that returns a task. Its result is that task with all it needs, compiled as a client compiles a graph. Large inputs
 * that the function passes on as they are do not travel again: the returned tasks read the same results.
 *
 * @param call of the user's function
 */
record GrowingBody(TaskBody call, ValueCodec codec) implements TaskBody {

    /** Nobody asks for what stands for the result by its name. */
    private static final String STAND_IN = "";

    /** An input of more bytes is referred to; what is smaller is copied sooner than looked up. */
    private static final int SMALL = 1024;

    private record Input(@Nullable Object value, ValueCodec.@Nullable Digest digest) {

        static Input of(@Nullable Object value, ValueCodec codec) {
            return new Input(value, codec.encodeUpTo(value, SMALL).isPresent() ? null : codec.digestAndSize(value));
        }

        /** The value, if it is large and the function has not changed it. */
        @Nullable
        Object toReferTo(ValueCodec codec) {
            return digest != null && digest.equals(codec.digestAndSize(value)) ? value : null;
        }
    }

    /** The body of a {@link io.akkord.api.Parts#flatMap}. A placeholder stands for each whole result. */
    record FromParts(GrowingBody body) implements TaskBody {
        @Override
        public byte[] run(byte[] literals, @Nullable Object[] parts) throws Throwable {
            Object[] wholes = Stream.generate(Object::new).limit(parts.length).toArray();
            Object[] arguments = {
                Bodies.gather(parts), Stream.of(wholes).map(Task::literal).toList()
            };
            return body.withinLimit(Growth.compressed(body.encode(body.call.run(new byte[0], arguments), wholes)));
        }

        @Override
        public boolean sharesInputs() {
            return body.sharesInputs();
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

    @Override
    public byte[] run(byte[] literals, @Nullable Object[] inputs) throws Throwable {
        Input[] given = new Input[inputs.length];
        for (int i = 0; i < inputs.length; i++) {
            given[i] = Input.of(inputs[i], codec);
        }
        return compile(call.run(literals, inputs), given);
    }

    /** Calls the function with arguments that are no results of tasks. */
    byte[] runWith(@Nullable Object[] arguments) throws Throwable {
        return compile(call.run(new byte[0], arguments), new Input[0]);
    }

    /** What a task returns whose only input stands for its result. */
    static byte[] inputAsResult(ValueCodec codec) {
        Object input = new Object();
        GraphCompiler compiler = new GraphCompiler(new OperationEncoder(codec), GraphOptions.DEFAULT);
        compiler.refer(input);
        return SegmentCodec.encode(compiler.extend(Map.of(STAND_IN, Task.literal(input))));
    }

    private byte[] compile(@Nullable Object returned, Input[] given) {
        return withinLimit(encode(
                returned, Stream.of(given).map(input -> input.toReferTo(codec)).toArray()));
    }

    private byte[] encode(@Nullable Object returned, @Nullable Object[] referable) {
        if (!(returned instanceof Task<?> task)) {
            throw new GraphRejectedException(
                    "the operation of a flatMap, a recover or an onCancel returned null; return a task, such as Task.literal(value)");
        }
        GraphCompiler compiler = new GraphCompiler(new OperationEncoder(codec), GraphOptions.DEFAULT);
        for (Object value : referable) {
            compiler.refer(value);
        }
        return SegmentCodec.encode(compiler.extend(Map.of(STAND_IN, task)));
    }

    private byte[] withinLimit(byte[] growth) {
        Growth.excess(growth).ifPresent(excess -> {
            throw new GraphRejectedException(
                    "the tasks that were returned " + excess
                            + "; return fewer tasks and let those return the rest, and pass large values as inputs or results instead of literals");
        });

        return growth;
    }

    @Override
    public boolean sharesInputs() {
        return call.sharesInputs();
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

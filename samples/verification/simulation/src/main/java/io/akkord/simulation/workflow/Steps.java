package io.akkord.simulation.workflow;

import io.akkord.api.GraphOptions;
import io.akkord.api.Operation;
import io.akkord.api.Operation0;
import io.akkord.api.Operation1;
import io.akkord.api.Task;
import io.akkord.api.internal.bytes.PackedReader;
import io.akkord.api.internal.bytes.PackedWriter;
import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.LiteralBlock;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.graph.ProgramCode;
import io.akkord.core.graph.SegmentCodec;
import io.akkord.core.graph.compiler.GraphCompiler;
import io.akkord.core.graph.compiler.ValueEncoder;
import io.akkord.core.graph.growth.Growth;
import io.akkord.core.replay.Markers;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Builds the tasks of simulated workflows, and compiles them with the production compiler. */
final class Steps implements ValueEncoder {
    /** What an operation does. Its name is this and its path, so each step has an operation by which the checks know it. */
    enum Verb {
        /** An effect that succeeds. */
        CHARGE,
        /** An effect that always fails. */
        DECLINE,
        /** An effect that fails until its graph has been resumed. */
        OUTAGE,
        /** Acts on the signal that it reads. */
        HANDLE,
        /** A pure task that passes its input on, in a result that is too large for the journal. */
        PASS,
        /** The function of a {@code flatMap}, a {@code recover} or an {@code onCancel}. */
        RETURN,
        /** A method that makes calls. */
        METHOD;

        String at(String path) {
            return name() + "(" + path + ")";
        }
    }

    /** Nobody sends this signal. */
    static final String SILENT = "silent";

    /** Ends the name of an operation if a deploy changes its fingerprint. */
    static final String CHANGES = "1";

    /** How the production codec marks a string, and an array of bytes. */
    private static final int TEXT = 10;

    private static final int BYTES = 0x10;

    private record Named<A, R>(String name) implements Operation1<A, R> {
        @Override
        public R apply(A argument) {
            throw new UnsupportedOperationException("simulated operations are never called");
        }
    }

    private record CleanUp(String name) implements Operation0<Task<?>> {
        @Override
        public Task<?> apply() {
            throw new UnsupportedOperationException("simulated operations are never called");
        }
    }

    private final ProgramCode program;

    private Steps(ProgramCode program) {
        this.program = program;
    }

    @SuppressWarnings("unchecked") // nobody reads a result by its type
    static Task<Object> any(Task<?> task) {
        return (Task<Object>) task;
    }

    /** @param argument a value or a task */
    static Task<Object> call(String operation, Object argument) {
        return argument instanceof Task<?> input
                ? any(input).map(new Named<>(operation))
                : Task.call(new Named<Object, Object>(operation), argument);
    }

    static Task<Object> both(Task<?> one, Task<?> other) {
        return any(Task.gather(List.of(any(one), any(other))));
    }

    static Task<Object> flatMap(Task<Object> task, String path) {
        return task.flatMap(new Named<>(Verb.RETURN.at(path)));
    }

    static Task<Object> recover(Task<Object> task, Class<? extends Throwable> type, String path) {
        return task.recover(type, new Named<>(Verb.RETURN.at(path)));
    }

    static Task<Object> onCancel(Task<Object> task, String path) {
        return task.onCancel(new CleanUp(Verb.RETURN.at(path)));
    }

    static GraphSegment compile(Map<String, Task<?>> outputs, ProgramCode program) {
        return compiler(program).extend(outputs);
    }

    private static GraphCompiler compiler(ProgramCode program) {
        return new GraphCompiler(new Steps(program), GraphOptions.DEFAULT);
    }

    /** The tasks as a method sends them in a call. */
    static byte[] encode(Task<?> task) {
        return SegmentCodec.encode(compile(Map.of("", task), ProgramCode.NONE));
    }

    /** The result of a task that returns another one, or its input if there is none. */
    static byte[] growth(Optional<Task<?>> returned, int inputs) {
        GraphCompiler compiler = compiler(ProgramCode.NONE);
        Object input = new Object();
        if (inputs > 0) {
            compiler.refer(input);
        }
        GraphSegment segment = compiler.extend(Map.of("", returned.orElseGet(() -> Task.literal(input))));
        return new PackedWriter()
                .oneByte(BYTES)
                .bytes(SegmentCodec.encode(segment))
                .toBytes();
    }

    /** The marker that is recorded before a method acts on another graph. */
    static byte[] action(String verb, String target) {
        return SegmentCodec.encode(
                Markers.action(compile(Map.of("", Task.literal(0L)), ProgramCode.NONE), verb, target));
    }

    /** The marker that records a time or a random number which a step has drawn. */
    static byte[] drawn(String path, long value) {
        return SegmentCodec.encode(
                Markers.values(compile(Map.of(Growth.SUBMITTED, Task.literal(path + "=" + value)), ProgramCode.NONE)));
    }

    /** The path and the value in such a marker; empty for every other call. */
    static Optional<Map.Entry<String, Long>> drawnIn(byte[] call) {
        GraphSegment segment = SegmentCodec.decode(call);
        if (!Markers.isValues(segment.operationTable().getFirst())) {
            return Optional.empty();
        }
        PackedReader literal = new PackedReader(
                LiteralBlock.decode(segment.literalsOf(0)).getFirst().value());
        literal.oneByte();
        String[] fields = literal.text().split("=");
        return Optional.of(Map.entry(fields[0], Long.parseLong(fields[1])));
    }

    @Override
    public OperationSpec operation(Operation operation, Task.Kind kind) {
        String name = operation instanceof CleanUp cleanUp ? cleanUp.name() : ((Named<?, ?>) operation).name();
        return new OperationSpec(
                name.startsWith(Verb.RETURN.name()) ? OperationSpec.Kind.GROW : OperationSpec.Kind.CALL,
                "sim.Flow",
                name,
                "()J",
                6,
                new byte[0],
                name.endsWith(CHANGES) ? 1 : 0,
                false,
                new int[0]);
    }

    @Override
    public byte[] value(Object value, Supplier<String> path) {
        PackedWriter out = new PackedWriter();
        return (value instanceof Number number
                        ? out.signed(number.longValue())
                        : out.oneByte(TEXT).text(value.toString()))
                .toBytes();
    }

    @Override
    public ProgramCode program() {
        return program;
    }
}

package io.akkord.simulation;

import io.akkord.api.GraphOptions;
import io.akkord.api.Operation;
import io.akkord.api.Parts;
import io.akkord.api.Task;
import io.akkord.api.TaskOptions;
import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.graph.compiler.GraphCompiler;
import io.akkord.core.graph.compiler.ValueEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/** Compiles tasks for the simulator. Each runs for a millisecond, and its result has the expected size. */
public final class CompiledWork {
    private CompiledWork() {}

    /** No operation runs, so any name will do. */
    private static final class Names implements ValueEncoder {
        @Override
        public OperationSpec operation(Operation operation, Task.Kind kind) {
            return new OperationSpec(OperationSpec.Kind.CALL, "A", "f", "()J", 6, new byte[0], 0, false, new int[0]);
        }

        @Override
        public byte[] value(Object value, Supplier<String> path) {
            return value.toString().getBytes(StandardCharsets.UTF_8);
        }
    }

    public static Task<Parts<Integer>> producer(int number, long bytes) {
        return Task.call(each -> Parts.of(List.of(each)), number)
                .withOptions(TaskOptions.DEFAULT.withExpectedBytes(bytes).withExpectedRun(Duration.ofMillis(1)));
    }

    public static SimulatedWork of(Task<?> output, GraphOptions options) {
        GraphSegment segment = new GraphCompiler(new Names(), options).extend(Map.of("output", output));
        long[] bytes = Arrays.stream(segment.options())
                .mapToLong(
                        row -> segment.optionsTable().get(row).expectedBytes().orElse(Long.BYTES))
                .toArray();
        long[] nanos = LongStream.generate(() -> 1_000_000).limit(bytes.length).toArray();
        return new SimulatedWork("exchange", segment, nanos, bytes);
    }
}

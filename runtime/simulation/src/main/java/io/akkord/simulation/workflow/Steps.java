package io.akkord.simulation.workflow;

import io.akkord.api.GraphOptions;
import io.akkord.api.Operation;
import io.akkord.api.Operation1;
import io.akkord.api.Task;
import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.graph.compiler.GraphCompiler;
import io.akkord.core.graph.compiler.ValueEncoder;
import io.akkord.core.packed.PackedWriter;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Builds the tasks of simulated workflows, and compiles them with the production compiler. */
final class Steps implements ValueEncoder {
    /** The operation of a workflow's body if a deploy changes its fingerprint, and if it does not. */
    static final String CHANGED_BODY = "body1";

    static final String BODY = "body0";

    /** Prefixes of the names of operations. A charge succeeds, a decline always fails, and a handler returns the signal that it reads. */
    static final String CHARGE = "charge";

    static final String DECLINE = "decline";
    static final String HANDLE = "handle";

    /** Nobody sends this signal. */
    static final String SILENT = "silent";

    private record Named(String name) implements Operation1<Object, Object> {
        @Override
        public Object apply(Object argument) {
            throw new UnsupportedOperationException("simulated operations are never called");
        }
    }

    private Steps() {}

    /** @param argument a value or a task */
    @SuppressWarnings("unchecked") // an operation takes any result
    static Task<Object> call(String operation, Object argument) {
        return argument instanceof Task<?> input
                ? ((Task<Object>) input).map(new Named(operation))
                : Task.call(new Named(operation), argument);
    }

    @SuppressWarnings("unchecked") // nobody reads the list
    static Task<?> both(Task<?> one, Task<?> other) {
        return Task.gather(List.of((Task<Object>) one, (Task<Object>) other));
    }

    static GraphSegment compile(Map<String, Task<?>> outputs) {
        return new GraphCompiler(new Steps(), GraphOptions.DEFAULT).extend(outputs);
    }

    @Override
    public OperationSpec operation(Operation operation, Task.Kind kind) {
        String name = ((Named) operation).name();
        long fingerprint = name.equals(CHANGED_BODY) ? 1 : 0;
        return new OperationSpec(
                OperationSpec.Kind.CALL, "sim.Flow", name, "()J", 6, new byte[0], fingerprint, false, new int[0]);
    }

    @Override
    public byte[] value(Object value, Supplier<String> path) {
        return new PackedWriter().signed(((Number) value).longValue()).toBytes();
    }
}

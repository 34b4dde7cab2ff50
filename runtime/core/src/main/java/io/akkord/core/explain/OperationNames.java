package io.akkord.core.explain;

import io.akkord.core.graph.CompiledGraph;
import io.akkord.core.graph.OperationSpec;
import java.util.Arrays;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/** Names of operations by which their tasks are told apart from others. */
public final class OperationNames {

    private OperationNames() {}

    /** A fused chain is named by its operations, each once. */
    public static String of(CompiledGraph graph, int row) {
        return of(graph::operationAt, row);
    }

    public static String of(IntFunction<OperationSpec> table, int row) {
        OperationSpec spec = table.apply(row);
        return spec.kind() != OperationSpec.Kind.FUSED
                ? spec.displayName()
                : Arrays.stream(spec.steps())
                        .mapToObj(step -> table.apply(step).displayName())
                        .distinct()
                        .collect(Collectors.joining(" + "));
    }
}

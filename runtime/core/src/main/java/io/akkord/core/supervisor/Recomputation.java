package io.akkord.core.supervisor;

import io.akkord.core.graph.CompiledGraph;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.supervisor.state.GraphView;

/** Which results must come out the same when they are lost and computed again. */
final class Recomputation {

    private Recomputation() {}

    /** A second result does no harm if only one task can have read the first, and that either reads the second or is compared in its turn. */
    static boolean isCompared(GraphView state, int task) {
        CompiledGraph graph = state.graph();
        if (!state.tasks().isRerun(task) || !graph.mustRepeatResult(task)) {
            return false;
        }
        int edge = graph.firstDependent(task);
        if (edge < 0 || graph.nextDependent(edge) >= 0 || graph.isOutput(task)) {
            return true;
        }
        int reader = graph.dependent(edge);
        return graph.operation(reader).kind() == OperationSpec.Kind.EXCHANGE
                || (state.tasks().isRecorded(reader) && !graph.mustRepeatResult(reader));
    }
}

package io.akkord.simulation.scenario;

import io.akkord.api.TaskOptions;
import io.akkord.core.graph.CompiledGraph;
import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.graph.PartColumn;
import io.akkord.simulation.check.SimTask.Kind;
import io.akkord.simulation.check.Tasks;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The tasks of a graph that was given. */
public final class GivenTasks implements Tasks {

    private final long[] runNanos;
    private final long[] resultBytes;
    private final GraphSegment segment;

    /** Made when a part is read. */
    private @Nullable CompiledGraph graph;

    public GivenTasks(GraphSegment segment, long[] runNanos, long[] resultBytes) {
        this.segment = segment;
        this.runNanos = runNanos;
        this.resultBytes = resultBytes;
    }

    @Override
    public int size() {
        return segment.taskCount();
    }

    @Override
    public List<GraphSegment> segments() {
        return List.of(segment);
    }

    @Override
    public Kind kind(int task) {
        return options(task).effect() ? Kind.EFFECT : options(task).impure() ? Kind.IMPURE : Kind.PURE;
    }

    @Override
    public int inputCount(int task) {
        return segment.inputOffsets()[task + 1] - segment.inputOffsets()[task];
    }

    @Override
    public int input(int task, int position) {
        return segment.inputs()[segment.inputOffsets()[task] + position];
    }

    @Override
    public int part(int task, int position) {
        return PartColumn.get(segment.inputParts(), segment.inputOffsets()[task] + position);
    }

    @Override
    public long partCount(int task) {
        if (graph == null) {
            graph = CompiledGraph.of(segment);
        }
        return graph.partCount(task);
    }

    @Override
    public OperationSpec operation(int task) {
        return segment.operationTable().get(segment.operations()[task]);
    }

    @Override
    public TaskOptions options(int task) {
        return segment.optionsTable().get(segment.options()[task]);
    }

    @Override
    public boolean hasLiterals(int task, byte[] literals) {
        int from = segment.literalOffsets()[task];
        int to = segment.literalOffsets()[task + 1];
        return Arrays.equals(segment.literals(), from, to, literals, 0, literals.length);
    }

    @Override
    public long runNanos(int task) {
        return runNanos[task];
    }

    @Override
    public long bytes(int task) {
        return resultBytes[task];
    }

    @Override
    public int encodedBytes(int task) {
        return Long.BYTES;
    }

    @Override
    public long salt(int task) {
        return task;
    }
}

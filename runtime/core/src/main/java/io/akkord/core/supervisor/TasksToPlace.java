package io.akkord.core.supervisor;

import io.akkord.core.graph.CompiledGraph;
import io.akkord.core.graph.PartColumn;
import io.akkord.core.placement.Candidates;
import io.akkord.core.supervisor.state.GraphView;
import java.util.stream.IntStream;

/** What strategies ask about tasks, answered from the truth and from expected costs. */
abstract class TasksToPlace implements Candidates, GraphLoad {

    final GraphView state;
    private final ExpectedCosts costs;

    TasksToPlace(GraphView state, ExpectedCosts costs) {
        this.state = state;
        this.costs = costs;
    }

    @Override
    public final CompiledGraph graph() {
        return state.graph();
    }

    @Override
    public final int taskCount() {
        return state.tasks().count();
    }

    @Override
    public final long runMicros(int task) {
        return costs.runMicros(task);
    }

    @Override
    public final int inputCount(int task) {
        return state.graph().inputEnd(task) - state.graph().inputStart(task);
    }

    @Override
    public final int input(int task, int i) {
        return state.graph().input(state.graph().inputStart(task) + i);
    }

    @Override
    public final boolean isRecorded(int task) {
        return state.tasks().isRecorded(task);
    }

    @Override
    public final int workerOf(int task) {
        return state.tasks().worker(task);
    }

    @Override
    public final long resultBytes(int task) {
        return costs.resultBytes(task);
    }

    @Override
    public final long moveMicros(long bytes) {
        return costs.moveMicros(bytes);
    }

    /** The parts of a result are taken to be equally large. */
    @Override
    public final long inputBytes(int task, int i) {
        int input = input(task, i);
        long bytes = graph().exchanges().contains(task) ? 0 : resultBytes(input);
        return graph().partAt(task, i) == PartColumn.WHOLE ? bytes : bytes / graph().partCount(input);
    }

    @Override
    public final long knownRunMicros(int task) {
        return costs.isGuess(task) ? -1 : costs.runMicros(task);
    }

    @Override
    public final long fetchMicros(int task) {
        return moveMicros(IntStream.range(0, inputCount(task))
                .mapToLong(i -> inputBytes(task, i))
                .sum());
    }
}

package io.akkord.core.supervisor;

import io.akkord.core.graph.growth.LateTasks;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.core.supervisor.state.TaskTable;
import java.util.stream.IntStream;

/** Who reads which vertex, late tasks included. */
final class Readers {
    private final GraphView state;
    private final LateTasks late;

    Readers(GraphView state) {
        this.state = state;
        this.late = state.lateTasks();
    }

    private IntStream lateOnes(int vertex) {
        return state.lateReaders(vertex);
    }

    /** The tasks that read it. */
    IntStream of(int vertex) {
        return state.readers(vertex).filter(reader -> reader >= 0 || !late.isOutput(reader));
    }

    /** Whether it stands for a future. */
    boolean isRequested(int vertex) {
        return (vertex >= 0 && state.tasks().has(vertex, TaskTable.OUTPUT))
                || lateOnes(vertex).anyMatch(late::isOutput);
    }

    /** How often it is still to be read. The truth counts all late readers of values, halted ones too, and none of growths. */
    int openReads(int vertex) {
        long counted = vertex < 0
                ? 0
                : state.tasks().openDependents(vertex)
                        - (state.grows(vertex) ? 0 : lateOnes(vertex).count());
        return (int) (counted
                + lateOnes(vertex).filter(reader -> state.halt(reader) == 0).count());
    }
}

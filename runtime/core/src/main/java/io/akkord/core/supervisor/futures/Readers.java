package io.akkord.core.supervisor.futures;

import io.akkord.core.collection.IntList;
import io.akkord.core.graph.CompiledGraph;
import io.akkord.core.graph.growth.LateTasks;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.core.supervisor.state.TaskTable;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;

/** Who reads which vertex, late tasks included, at one moment. Making it takes time in proportion to the late tasks. */
final class Readers {
    private final GraphView state;
    private final LateTasks late;
    private final Map<Integer, IntList> lateReaders = new HashMap<>();

    Readers(GraphView state) {
        this.state = state;
        this.late = state.lateTasks();
        for (int reader : late.all()) {
            for (int input : late.inputs(reader)) {
                lateReaders.computeIfAbsent(input, any -> new IntList(2)).add(reader);
            }
        }
    }

    private IntStream lateOnes(int vertex) {
        IntList readers = lateReaders.get(vertex);
        return readers == null ? IntStream.empty() : Arrays.stream(readers.toArray());
    }

    /** The tasks that read it. */
    IntStream of(int vertex) {
        CompiledGraph graph = state.graph();
        IntStream numbered = IntStream.iterate(
                        vertex < 0 ? -1 : graph.firstDependent(vertex), edge -> edge >= 0, graph::nextDependent)
                .map(graph::dependent);
        return IntStream.concat(numbered, lateOnes(vertex).filter(reader -> !late.isOutput(reader)));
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

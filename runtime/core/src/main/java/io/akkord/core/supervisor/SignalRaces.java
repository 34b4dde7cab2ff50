package io.akkord.core.supervisor;

import io.akkord.core.graph.growth.CallTable;
import io.akkord.core.supervisor.state.GraphView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Orders the contestants of a race by the arrival of their signals. In a declared workflow, a pure function of a wait counts as that wait,
 * because signals of different types are raced by converting them. Elsewhere it may be a long computation that another signal interrupts.
 */
record SignalRaces(GraphView state) {

    /** Returns the contestants that have a signal, the oldest first, or none unless several signals compete. */
    List<Integer> signalled(int race) {
        List<Integer> contestants = state.inputs(race)
                .filter(input -> input >= 0 && state.halt(input) == 0 && !state.grows(input))
                .filter(input -> state.waits().holdsSignal(sourceOf(input)))
                .boxed()
                .sorted(Comparator.comparingLong(input -> state.waits().arrivalOf(sourceOf(input))))
                .toList();
        return contestants.stream().map(this::sourceOf).distinct().count() > 1 ? contestants : List.of();
    }

    /** Returns the late tasks that read a conversion of the signal which this task holds. */
    int[] readersOfConversions(int task) {
        if (!state.waits().holdsSignal(task)) {
            return new int[0];
        }
        List<Integer> reached = new ArrayList<>(List.of(task));
        for (int next = 0; next < reached.size(); next++) {
            state.readers(reached.get(next)).filter(this::isConversion).forEach(reached::add);
        }
        return reached.stream().skip(1).flatMapToInt(state::lateReaders).toArray();
    }

    private int sourceOf(int contestant) {
        int task = contestant;
        while (isConversion(task)) {
            task = state.inputs(task).findFirst().orElseThrow();
        }
        return task;
    }

    private boolean isConversion(int vertex) {
        return vertex >= 0
                && isOfDeclaredWorkflow(vertex)
                && !state.graph().options(vertex).impure()
                && !state.waits().awaits(vertex)
                && !state.grows(vertex)
                && state.inputs(vertex).count() == 1;
    }

    private boolean isOfDeclaredWorkflow(int task) {
        int call = state.calls().of(task);
        return call != CallTable.NONE
                && state.graph().operation(state.calls().id(call).task()).isWorkflow();
    }
}

package io.akkord.core.supervisor;

import io.akkord.core.graph.OperationSpec;
import io.akkord.core.supervisor.state.GraphView;
import java.util.Optional;
import java.util.stream.IntStream;

/** Keeps the handler of a {@code recover} from running while effects of the work that has failed are still under way. */
final class HandlerGate implements Gate {

    private final GraphView state;
    private final Quiescence quiescence;

    HandlerGate(GraphView state) {
        this.state = state;
        this.quiescence = new Quiescence(state);
    }

    @Override
    public boolean guards(int task) {
        return state.hasChoices()
                && state.graph().operation(task).kind() == OperationSpec.Kind.RECOVER
                && state.graph().inputCount(task) == 0;
    }

    @Override
    public boolean lets(int task) {
        return quiescence.isQuiet(task, state.lateTasks().constituents(task));
    }

    @Override
    public int[] drainOpened() {
        return quiescence.drainUnblocked();
    }

    /** {@link BlockingEffects} reports on these handlers together with all others. */
    @Override
    public Optional<String> waitsFor() {
        return Optional.empty();
    }

    IntStream blockingEffects() {
        return quiescence.blockingEffects();
    }
}

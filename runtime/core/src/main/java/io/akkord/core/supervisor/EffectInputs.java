package io.akkord.core.supervisor;

import io.akkord.core.supervisor.state.GraphView;

/**
 * When an effect may start: only when each of its inputs is recorded and durable, and not being made again, so that
 * whatever dies, every try of it sees the same inputs byte for byte. So what effects read is made durable whatever the
 * graph's durability, and an effect is never dispatched ahead.
 */
final class EffectInputs {

    private EffectInputs() {}

    static boolean is(GraphView state, int task) {
        return state.graph().options(task).effect();
    }

    static boolean inputsAreDurable(GraphView state, int task) {
        for (int at = state.graph().inputStart(task); at < state.graph().inputEnd(task); at++) {
            int input = state.graph().input(at);
            if (!state.tasks().isRecorded(input)
                    || !state.tasks().isDurable(input)
                    || state.tasks().isRerun(input)
                    || (state.graph().exchanges().contains(input) && !inputsAreDurable(state, input))) {
                return false;
            }
        }
        return true;
    }
}

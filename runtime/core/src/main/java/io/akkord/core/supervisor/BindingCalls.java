package io.akkord.core.supervisor;

import io.akkord.core.graph.growth.LateTasks;
import io.akkord.core.message.Deviation;
import io.akkord.core.replay.CallEffects;
import io.akkord.core.supervisor.state.GraphView;
import java.util.Arrays;

/** Says which recorded calls a replay must repeat. */
record BindingCalls(GraphView state, CallEffects effects) {

    /** A cancellation is due at the call that was open. Thrown by another one, it might miss the {@code try} that cleans up. */
    boolean isBinding(int call) {
        int task = state.calls().id(call).task();
        boolean isToThrow = state.cleanUps().isUntold(task) && state.calls().lastBy(task) == call;
        return !state.marks().isAbandoned(call) && (isToThrow || effects.isBinding(call) || hasCleanUp(call));
    }

    /** The tasks of a clean-up belong to the graph, but they are effects of the call that was cancelled. */
    private boolean hasCleanUp(int call) {
        LateTasks late = state.lateTasks();
        return Arrays.stream(late.all())
                .anyMatch(vertex -> late.call(vertex) == call
                        && (late.cleanUpOf(vertex).isPresent()
                                || state.cleanUps().due().contains(vertex)));
    }

    /**
     * Whether a replay that has not reached a call is broken, because the earlier try waited there. A {@code finally} block that is running
     * looks like any new call, so every new call that may have an effect counts.
     */
    boolean isBrokenWithout(int call, Deviation how) {
        int task = state.calls().id(call).task();
        if (how == Deviation.COMPUTES || state.marks().isAbandoned(call) || !hasWaitedAt(call)) {
            return false;
        }
        if (how == Deviation.LACKS_CODE) {
            // It may have reached the last call only because that is in a finally block.
            return true;
        }
        if (!effects.isWait(call)) {
            return state.calls().lastBy(task) == call
                    && (how == Deviation.THROWS || (how == Deviation.ACTS && hasActed(task)));
        }
        return state.calls()
                        .by(task)
                        .noneMatch(later -> later > call && (effects.isWait(later) || effects.isBinding(later)))
                && (how == Deviation.THROWS || how == Deviation.ACTS || hasActed(task));
    }

    /** A try that has thrown has gone beyond every call that has ended. */
    private boolean hasWaitedAt(int call) {
        return state.retries().failures(state.calls().id(call).task()) == 0
                || state.marks().isSuspended(call)
                || (state.failures().ofCall(call) == null && !isFinal(state.answerOf(call)));
    }

    private boolean isFinal(int vertex) {
        return vertex < 0 ? state.halt(vertex) != 0 : state.tasks().isFinal(vertex);
    }

    /** Whether it matters that a task reads the clock or sets timers in another order. */
    boolean dependsOnOrder(int task) {
        return hasActed(task) || state.calls().by(task).anyMatch(effects::isWait);
    }

    private boolean hasActed(int task) {
        return state.calls().by(task).anyMatch(effects::isBinding);
    }
}

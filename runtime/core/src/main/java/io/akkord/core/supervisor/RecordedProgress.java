package io.akkord.core.supervisor;

import io.akkord.core.replay.CallEffects;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.core.supervisor.state.TaskTable;

/** How far the tasks of a graph have come by its journal. */
record RecordedProgress(GraphView state) implements CallEffects.Progress {

    static CallEffects effects(GraphView state) {
        return new CallEffects(state.graph(), state.calls(), state.waits(), new RecordedProgress(state));
    }

    @Override
    public boolean hasRun(int task) {
        return state.tasks().isRecorded(task)
                || state.halt(task) == TaskTable.FAILED
                || (state.graph().options(task).effect() && state.tasks().attempt(task) > 0);
    }

    @Override
    public boolean isHalted(int task) {
        return state.halt(task) != 0;
    }
}

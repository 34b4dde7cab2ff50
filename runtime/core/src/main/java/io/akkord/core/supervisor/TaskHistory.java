package io.akkord.core.supervisor;

import io.akkord.core.graph.growth.CallTable;
import io.akkord.core.message.EarlierCall;
import io.akkord.core.message.ReplayCheck;
import io.akkord.core.message.ToWorker;
import io.akkord.core.supervisor.state.GraphView;
import java.util.List;
import java.util.Optional;

/** Collects what a worker must know of a task's earlier tries before it runs the next one. */
public final class TaskHistory {

    private TaskHistory() {}

    /** Empty if they have left nothing. */
    public static Optional<ToWorker.EarlierTries> of(GraphView state, int task) {
        CallTable calls = state.calls();
        int failures = state.retries().failures(task);
        if (failures == 0 && calls.lastBy(task) == CallTable.NONE) {
            return Optional.empty();
        }
        List<EarlierCall> earlier = calls.by(task)
                .mapToObj(call -> new EarlierCall(
                        calls.id(call), calls.segment(call), state.marks().sameAs(call)))
                .toList();
        return Optional.of(new ToWorker.EarlierTries(task, failures, earlier, check(state, task)));
    }

    private static ReplayCheck check(GraphView state, int task) {
        if (state.tasks().isRecorded(task)) {
            return ReplayCheck.NEVER;
        }
        return state.calls().by(task).anyMatch(state.marks()::isAbandoned) ? ReplayCheck.ALWAYS : ReplayCheck.ONCE;
    }
}

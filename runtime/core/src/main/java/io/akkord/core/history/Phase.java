package io.akkord.core.history;

import io.akkord.core.supervisor.state.GraphView;
import io.akkord.core.supervisor.state.TaskTable;

/** Where a task stands by the journal. One that is made again stays recorded. */
public enum Phase {
    RECORDED,
    FAILED,
    CANCELLED,
    /** It does not run: because of others, or as its graph has ended. */
    SKIPPED,
    DISPATCHED,
    WAITING;

    static Phase of(GraphView state, int task) {
        return switch (state.halt(task)) {
            case TaskTable.FAILED -> FAILED;
            case TaskTable.CANCELLED -> CANCELLED;
            case TaskTable.BARRED -> SKIPPED;
            default -> unlessHalted(state, task);
        };
    }

    private static Phase unlessHalted(GraphView state, int task) {
        if (state.tasks().isRecorded(task)) {
            return RECORDED;
        }
        if (state.isEnded()) {
            return SKIPPED;
        }
        return state.tasks().has(task, TaskTable.DISPATCHED) ? DISPATCHED : WAITING;
    }

    boolean isHalted() {
        return this == FAILED || this == CANCELLED || this == SKIPPED;
    }
}

package io.akkord.core.supervisor;

import io.akkord.core.message.ToWorker;
import io.akkord.core.supervisor.state.TaskTable;

/** Where the result of a task is to be had, or will be. */
final class ResultSources {

    private ResultSources() {}

    /** A worker's number, {@link ToWorker#FROM_JOURNAL} or {@link ToWorker#FROM_CHECKPOINT}. */
    static int of(TaskTable tasks, int task) {
        return tasks.worker(task) == TaskTable.NO_WORKER ? durable(tasks, task) : tasks.worker(task);
    }

    /** Where it is durable, whoever holds it too. */
    static int durable(TaskTable tasks, int task) {
        return switch (tasks.place(task)) {
            case TaskTable.PLACE_INLINE -> ToWorker.FROM_JOURNAL;
            case TaskTable.PLACE_CHECKPOINT -> ToWorker.FROM_CHECKPOINT;
            default -> throw new IllegalStateException("task " + task + " has no result and is not dispatched");
        };
    }

    /** Whether {@link #of} has an answer. */
    static boolean known(TaskTable tasks, int task) {
        return tasks.worker(task) != TaskTable.NO_WORKER || tasks.isDurable(task);
    }
}

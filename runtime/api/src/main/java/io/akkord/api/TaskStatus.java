package io.akkord.api;

import java.util.Optional;

/**
 * Describes one task at one point in time. A fused chain of tasks is reported as one task.
 *
 * @param key the user-defined key, or the name of the operation followed by the task's number
 * @param state the lifecycle state of the task
 * @param node the address of the worker to which the task is currently dispatched, if any
 */
public record TaskStatus(String key, State state, Optional<String> node) {
    /** Lists the lifecycle states of a task. */
    public enum State {
        /** The task is waiting for its inputs or for a worker. */
        WAITING,
        /** The task is queued on a worker or has only just started. */
        DISPATCHED,
        /** The worker has reported that the task is running. Short tasks skip this state. */
        RUNNING,
        /** The task's completion is recorded in the journal. */
        COMPLETED,
        /** The task itself, rather than one of its dependencies, has failed. */
        FAILED,
        /** The task's future was cancelled. */
        CANCELLED,
        /**
         * The task will not run because a dependency failed or was cancelled, its result is no longer needed, or the
         * graph has finished.
         */
        SKIPPED
    }
}
